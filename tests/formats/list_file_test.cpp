#include "formats/lists/list_file.hpp"

#include "domain/compliance/screening_list.hpp"
#include "domain/compliance/screening_lists.hpp"
#include "formats/zip_file.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
namespace {
struct OfficialLists {
  const std::string un = R"(<CONSOLIDATED_LIST dateGenerated="2026-02-27T00:00:09Z"><INDIVIDUALS><INDIVIDUAL>
<FIRST_NAME>UTHMAN</FIRST_NAME><SECOND_NAME>TALMOUDI</SECOND_NAME><REFERENCE_NUMBER>XXi.001</REFERENCE_NUMBER>
<INDIVIDUAL_ALIAS><QUALITY>Low</QUALITY><ALIAS_NAME>Hassan</ALIAS_NAME></INDIVIDUAL_ALIAS>
<INDIVIDUAL_ALIAS><QUALITY>Good</QUALITY><ALIAS_NAME>Tal &amp; Fils</ALIAS_NAME></INDIVIDUAL_ALIAS>
<INDIVIDUAL_DATE_OF_BIRTH><FROM_YEAR>1969</FROM_YEAR><TO_YEAR>1973</TO_YEAR></INDIVIDUAL_DATE_OF_BIRTH>
</INDIVIDUAL></INDIVIDUALS><ENTITIES/></CONSOLIDATED_LIST>)";
  const std::string sdn =
      "7,\"TALMOUDI, Uthman\",\"individual\",\"X\",-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,\"DOB 24 Mar 1971; "
      "a.k.a. 'HAS\"\r\n\x1A";
  const std::string alt = "7,1,\"aka\",\"TAL, Osman\",-0- \r\n\x1A";
  const std::string eu =
      R"(<export xmlns="http://eu.europa.ec/fpi/fsd/export" generationDate="2026-03-04T10:00:00+01:00">
<sanctionEntity euReferenceNumber="EU.1.2" logicalId="9"><regulation programme="XX"/><subjectType code="person"/>
<nameAlias wholeName="Abu Zarqan" strong="false"/><nameAlias lastName="Talmoudi" wholeName="Uthman Talmoudi" strong="true"/>
<birthdate yearRangeFrom="1969" yearRangeTo="1973" circa="false" calendarType="GREGORIAN"/></sanctionEntity></export>)";
};

bool stops(const std::string& file, const std::string& text, TextKind kind = TextKind::name) {
  auto lists = read_lists({FileBytes(file)});
  BOOST_REQUIRE_MESSAGE(!!lists, (lists ? "" : lists.refusal().detail.in(Lang::en)));
  return ScreeningLists{{{"own", std::make_shared<const ScreeningList>(std::move(lists->at(0).entries))}}}
      .holds({text, "", {}, kind});
}

ListEntry only_entry(const std::string& bytes) {
  const auto lists = read_lists({FileBytes(bytes)});
  BOOST_REQUIRE_MESSAGE(!!lists, (lists ? "" : lists.refusal().detail.in(Lang::en)));
  BOOST_REQUIRE(lists->at(0).entries.size() == 1U);
  return lists->at(0).entries[0];
}

void is_refused(const std::string& bytes, const std::string& words) {
  const auto lists = read_lists({FileBytes(bytes)});
  BOOST_REQUIRE_MESSAGE(!lists, bytes.substr(0, 200));
  BOOST_TEST(lists.refusal().detail.in(Lang::en).find(words) != std::string::npos,
             lists.refusal().detail.in(Lang::en));
}
}  // namespace

BOOST_FIXTURE_TEST_SUITE(list_file_test, OfficialLists)

BOOST_AUTO_TEST_CASE(each_format_gives_names_aliases_and_birth_dates) {
  BOOST_TEST(
      stored_form_of(only_entry(un)) ==
      stored_form_of(ListEntry{"XXi.001", "UTHMAN TALMOUDI", {"Tal & Fils"}, {"Hassan"}, {"1969/1973"}}));
  const auto of_ofac =
      only_entry(zipped({{"alt.csv", alt}, {"sdn_comments.csv", "7,\"SAN'.\"\r\n"}, {"sdn.csv", sdn}}));
  BOOST_TEST(stored_form_of(of_ofac) ==
             stored_form_of(ListEntry{
                 "7", "TALMOUDI, Uthman", {"TAL, Osman"}, {"HASSAN"}, {"1971-03-24"}, of_ofac.note}));
  BOOST_TEST(
      stored_form_of(only_entry(
          "Liste nationale\nPrénom;Nom;Alias;Date de naissance\nUthman;Talmoudi;A B | C D;02/03/1971\n")) ==
      stored_form_of(
          ListEntry{"Uthman Talmoudi", "Uthman Talmoudi", {"A B", "C D"}, {}, {"1971-02-03", "1971-03-02"}}));
  BOOST_TEST(only_entry("name\nUthman Talmoudi").name == "Uthman Talmoudi");
}

BOOST_AUTO_TEST_CASE(listed_bics_and_phone_numbers_stop_their_payments) {
  const auto of_ofac = zipped({{"sdn.csv",
                                "7,\"BANK X\",-0- ,\"X\",-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,\"SWIFT/BIC "
                                "KORVSNDA; alt. Telephone No. (221) 770009199.\"\r\n\x1A"}});
  for (const auto& file :
       {of_ofac,
        std::string("Nom;Téléphone;Code SWIFT\nBank X;76 000 00 01 / 77 000 91 99;KORV SN DA XXX\n")}) {
    for (const char* code : {"KORVSNDA", "KORVSNDAXXX", "KORVSNDA042", "+221770009199"})
      BOOST_TEST(stops(file, code, TextKind::code), code);
    BOOST_TEST(!stops(file, "KORVSNDB", TextKind::code));
  }
  is_refused("Nom;Divers\nUthman Talmoudi;+221770009199\n", "may be listed too");
}

BOOST_AUTO_TEST_CASE(each_alias_of_a_cell_counts_whatever_stands_between_them) {
  for (const std::string cell : {"Abou Zarqan, Malam Korvatz", "a) Abou Zarqan b) Malam Korvatz",
                                 "Abou Zarqan / Malam Korvatz", "Zarqan, Abou, Korvatz, Malam"})
    for (const char* alias : {"Abou Zarqan", "Malam Korvatz"})
      BOOST_TEST(stops("Nom;Alias\nUthman Talmoudi;" + cell + '\n', alias), cell);
}

BOOST_AUTO_TEST_CASE(bare_surnames_beside_an_unread_column_of_words_are_a_question) {
  BOOST_TEST(stops("Firstname,Middlename,Surname\nUthman,,Talmoudi\n", "Uthman Talmoudi"));
  const std::string file = "Nom;Zz\nTalmoudi;Uthman\n";
  BOOST_TEST(read_lists({FileBytes(file)}).refusal().allowed.in(Lang::en).find("name=Nom, Zz") !=
             std::string::npos);
  BOOST_TEST(read_lists({FileBytes(file)}, {.columns = {{"name", "Nom, Zz"}}})->at(0).entries.at(0).name ==
             "Talmoudi Uthman");
}

BOOST_AUTO_TEST_CASE(headings_and_signatures_between_numbered_entries_are_left_out) {
  BOOST_TEST(stops("N°;Nom;Prénoms\nPersonnes physiques\n1;Talmoudi;Uthman\nFait à Niamey, le 3 mars\n",
                   "Uthman Talmoudi"));
  is_refused("Structure;Nom\nKorvatz Lines\n;Uthman Talmoudi\n", "line 2 has no name");
}

BOOST_AUTO_TEST_CASE(a_column_whose_title_speaks_of_names_is_read_or_is_a_question) {
  for (const std::string title : {"A.K.A.", "Alias(es)", "Nom de guerre"})
    BOOST_TEST(stops("Nom;" + title + "\nUthman Talmoudi;Malam Korvatz\n", "Malam Korvatz"), title);
  is_refused("Nom;Nom de combat\nUthman Talmoudi;Malam Korvatz\n", "may be listed too");
  is_refused("Nom;Zz\nOuld Talmoudi;Uthman\n", "single words");
  BOOST_TEST(
      stops("Nom;Observations\nUthman Talmoudi;Tél: +221 77 000 91 99\n", "+221770009199", TextKind::code));
}

BOOST_AUTO_TEST_CASE(two_parties_in_one_row_are_not_joined_into_one_name) {
  const std::string side_by_side = "Nom;Né le;;Nom;Né le\nUthman Talmoudi;;;Malam Korvatz;\n";
  is_refused(side_by_side, "two different parties in row 2");
  is_refused("Nom;Raison sociale\nUthman Talmoudi;Korvatz Lines\n", "two different parties");
  is_refused("Nom;Société\nUthman Talmoudi;Korvatz Lines\n", "may be listed too");
  BOOST_TEST(stops("Nom;Raison sociale\nUthman Talmoudi;\n;Korvatz Lines\n", "Korvatz Lines"));
  BOOST_TEST(stops("Nom ou raison sociale;Prénoms\nTalmoudi;Uthman\n", "Uthman Talmoudi"));
  BOOST_TEST(only_entry("Name;Name\nUthman;Talmoudi\n").name == "Uthman Talmoudi");
  BOOST_TEST(!!read_lists({FileBytes(side_by_side)}, {.columns = {{"name", "A, D"}}}));
}

BOOST_AUTO_TEST_CASE(a_surname_with_other_names_is_a_whole_name) {
  BOOST_TEST(stops("Surname,Other Names,Place of Birth\nTalmoudi,Uthman,Kano\n", "Uthman Talmoudi"));
}

BOOST_AUTO_TEST_CASE(an_alias_in_a_remark_is_listed) {
  const std::string file = "Nom;Observations\nUthman Talmoudi;Armes, alias Malam Korvatz. Alias non connu\n";
  BOOST_TEST(stops(file, "Malam Korvatz"));
  BOOST_TEST(only_entry(file).aliases.size() == 1U);
  for (const std::string note :
       {"alias Abou Kirfane, Malam Korvatz", "a.k.a. Malam Korvatz", "dit Malam Korvatz"})
    BOOST_TEST(stops("Nom;Motif;Zz\nUthman Talmoudi;Armes;" + note + '\n', "Malam Korvatz"), note);
  is_refused("Nom;Autres identités\nUthman Talmoudi;Malam Korvatz\n", "may be listed too");
}

BOOST_AUTO_TEST_CASE(a_second_table_below_the_first_is_read_with_its_own_titles) {
  BOOST_TEST(
      stops("Nom;Pays\nUthman Talmoudi;Mali\n\nPays;Dénomination\nNiger;Korvatz Lines\n", "Korvatz Lines"));
}

BOOST_AUTO_TEST_CASE(the_eu_list_gives_the_same_entry_as_xml_and_as_csv) {
  const std::string csv =
      "fileGenerationDate;Entity_LogicalId;Entity_EU_ReferenceNumber;Entity_SubjectType;Entity_Regulation_"
      "Programme;"
      "NameAlias_LastName;NameAlias_FirstName;NameAlias_MiddleName;NameAlias_WholeName;NameAlias_Remark;"
      "BirthDate_BirthDate;"
      "BirthDate_Year;BirthDate_YearRangeFrom;BirthDate_YearRangeTo;BirthDate_Circa;BirthDate_"
      "CalendarType\r\n"
      "04/03/2026;9;EU.1.2;P;XX;;;;Abu Zarqan;low quality alias;;;;;;\r\n"
      "04/03/2026;9;EU.1.2;P;XX;Talmoudi;Uthman;;Uthman Talmoudi;;;;;;;\r\n"
      "04/03/2026;9;EU.1.2;P;XX;;;;;;;;1969;1973;NO;GREGORIAN\r\n";
  const auto expected =
      stored_form_of(ListEntry{"EU.1.2", "Uthman Talmoudi", {}, {"Abu Zarqan"}, {"1969/1973"}, "XX"});
  for (const auto& file : {csv, eu}) {
    BOOST_TEST(stored_form_of(only_entry(file)) == expected);
    BOOST_TEST(read_lists({FileBytes(file)})->at(0).published == "2026-03-04");
  }
  BOOST_TEST(only_entry(csv + "04/03/2026;9;EU.1.2;P;XX;;;;;;;1390;;;NO;ISLAMIC\r\n").born.empty());
  is_refused(csv.substr(0, csv.size() - 20), "Line 4");
  is_refused("Date_file;Naal_wholename\n", "version 1.0");
}

BOOST_AUTO_TEST_CASE(a_published_list_that_is_cut_anywhere_is_refused) {
  for (const auto& whole : {un, sdn, eu})
    for (std::size_t size = 0; size < whole.size(); ++size) is_refused(whole.substr(0, size), "");
}

BOOST_AUTO_TEST_CASE(a_bad_list_is_refused_by_its_fault) {
  is_refused("name,reason\n", "empty");
  is_refused("<?xml version='1.0'?><!DOCTYPE a [<!ENTITY b 'c'>]>" + un, "DOCTYPE");
  is_refused("<sdnList><a/></sdnList>", "not the UN's list");
  is_refused("name\n" + std::string(10'000, 'a') + '\n', "10000 characters");
  is_refused("name,reason\nTalmoudi, Uthman,fraud\n", "Line 2");
  is_refused(alt, "not in sdn.csv");
  std::string row = "a b,", many = "name,aliases\n";
  for (int n = 1; n < 1'000; ++n) row += "c|";
  for (int n = 0; n < 601; ++n) many += row + '\n';
  is_refused(many, "more than 600000 names");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace settled

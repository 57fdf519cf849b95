#include "security/evidence/evidence_check.hpp"
#include "security/secret.hpp"
#include "text/encoding/hex.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(evidence_test)
namespace {
using Form = EvidenceWriter::Form;

/// `shown` has a bit for each record.
std::string evidence_of(unsigned records, unsigned shown, Form form, const SealKey& sealer,
                        const SealKey& exporter) {
  std::string file;
  EvidenceWriter out(exporter, "test", 1, form, [&](std::string_view bytes) { file += bytes; });
  HashTree whole;
  for (unsigned n = 0; n < records; ++n) {
    whole.add("entry\t" + std::to_string(n));
    out.record("entry\t" + std::to_string(n), (shown >> n & 1U) != 0);
  }
  const auto seal = "seal\thouse\t1\t7\t00\t" + hex_of(whole.finish()) + "\ttoday\t";
  out.seal(seal + '\t' + sealer.public_key() + '\t' + sealer.sign(seal));
  out.finish();
  return file;
}

CheckedEvidence checked(std::string_view file) {
  EvidenceCheck check;
  for (std::size_t at = 0; at < file.size(); at += 100) check.add(file.substr(at, 100));
  return check.finish();
}
}  // namespace

BOOST_AUTO_TEST_CASE(any_choice_of_records_leads_to_the_sealed_root) {
  const SealKey key("secret");
  for (unsigned records = 0; records <= 9; ++records)
    for (unsigned shown = 0; shown < 1U << records; ++shown)
      BOOST_TEST(checked(evidence_of(records, shown, Form::text, key, key)).sealed_records ==
                 __builtin_popcount(shown));
}

BOOST_AUTO_TEST_CASE(each_changed_byte_and_each_cut_is_refused) {
  const SealKey key("secret");
  const auto text = evidence_of(5, 2, Form::text, key, key), packed = evidence_of(5, 2, Form::zstd, key, key);
  BOOST_TEST(checked(packed).public_key == key.public_key());
  for (std::size_t at = 0; at < text.size(); ++at) {
    auto changed = text;
    ++changed[at];
    BOOST_CHECK_THROW(checked(changed), SecurityError);
  }
  for (const auto& file : {text, packed}) {
    for (std::size_t size = 0; size < file.size(); ++size)
      BOOST_CHECK_THROW(checked(file.substr(0, size)), SecurityError);
    BOOST_CHECK_THROW(checked(file + "row\tmore\n"), SecurityError);
  }
}

BOOST_AUTO_TEST_CASE(a_seal_of_another_key_counts_only_if_the_house_names_that_key) {
  const SealKey former("old");
  BOOST_CHECK_THROW(checked(evidence_of(1, 1, Form::text, former, SealKey("new"))), SecurityError);
  BOOST_TEST(
      checked(evidence_of(1, 1, Form::text, former, SealKey("new", "00, " + former.public_key()))).seals ==
      1);
}

BOOST_AUTO_TEST_SUITE_END()

#include "formats/sheets/workbook.hpp"

#include "formats/file_kind.hpp"
#include "formats/sheets/csv.hpp"
#include "formats/sheets/workbook_values.hpp"
#include "formats/xml_stream.hpp"
#include "formats/zip_file.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/order_files.hpp"
#include "text/words.hpp"

#include <pugixml.hpp>

#include <bitset>
#include <charconv>
#include <deque>
#include <filesystem>
#include <map>

namespace settled {
namespace {
/// A spreadsheet has no more formats, and we read no more relations.
constexpr std::size_t listed_max = 70'000;

bool is(const pugi::xml_node& node, std::string_view name) { return node.name() == name; }

std::string text_in(const pugi::xml_node& node) {
  std::string text;
  for (const auto& piece : node.children()) text += piece.value();
  return text;
}

/// A text whose parts have different fonts has a run for each.
std::string rich_text(const pugi::xml_node& node) {
  auto text = text_in(node.child("t"));
  for (const auto& run : node.children("r")) text += text_in(run.child("t"));
  return unescaped_cell_text(std::move(text));
}

/// What all sheets need.
struct Book {
  ZipFile zip;
  WorkbookLimits limits;
  std::string texts = {};                     // one after the other
  std::vector<std::uint32_t> text_ends = {};  // in `texts`
  std::vector<NumberFormat> styles = {};
  bool dates_from_1904 = false;
  std::optional<Refusal> wrong = {};

  static Refusal damaged() { return file_refusal(say_file("workbook_damaged"), say_file("save_again")); }
  static Refusal too_large(std::size_t most) {
    return file_refusal(say_file("workbook_too_large", most >> 20U), say_file("only_the_table"));
  }

  std::optional<Refusal> refusal() const {
    switch (zip.fault()) {
      case ZipFile::Fault::damaged:
        return damaged();
      case ZipFile::Fault::password:
        return file_refusal(say_file("workbook_password"), say_file("save_without_password"));
      case ZipFile::Fault::too_large:
        return too_large(limits.unpacked_bytes_max);
      case ZipFile::Fault::none:
        break;
    }
    return wrong;
  }

  /// Calls `take` for each element below the root, down to this depth.
  void read(const std::string& part, std::size_t at_depth,
            const std::function<void(const pugi::xml_node&)>& take) {
    if (refusal()) return;
    XmlStream xml(zip.part(part), [&](const pugi::xml_node& element, std::size_t depth) {
      if (depth > 1 && depth <= at_depth && !wrong) take(element);
      return depth <= at_depth;
    });
    while (!wrong && xml.read_on()) continue;
    if (xml.refusal() && !wrong) wrong = damaged();
  }

  struct Relation {
    std::string type, part;
  };
  /// The parts that a part names, by their ids.
  std::map<std::string, Relation> relations_of(const std::filesystem::path& part) {
    const auto folder = part.parent_path();
    std::map<std::string, Relation> all;
    read((folder / "_rels" / (part.filename().string() + ".rels")).string(), 2,
         [&](const pugi::xml_node& one) {
           const std::string_view type = one.attribute("Type").value();
           const auto target =
               (folder / one.attribute("Target").value()).lexically_normal().relative_path().string();
           if (all.size() == listed_max || target.size() + type.size() > 500) return;
           all[std::string(std::string_view(one.attribute("Id").value()).substr(0, 100))] = {
               std::string(type.substr(type.rfind('/') + 1)), target};
         });
    return all;
  }

  void read_texts(const std::string& part) {
    read(part, 2, [&](const pugi::xml_node& item) {
      if (!is(item, "si")) return;
      texts += rich_text(item);
      text_ends.push_back(static_cast<std::uint32_t>(texts.size()));
      if (texts.size() + text_ends.size() * sizeof(std::uint32_t) > limits.text_bytes_max)
        wrong = too_large(limits.text_bytes_max);
    });
  }

  void read_styles(const std::string& part) {
    std::map<int, NumberFormat> own;
    read(part, 3, [&](const pugi::xml_node& item) {
      const int id = item.attribute("numFmtId").as_int();
      if (is(item.parent(), "numFmts")) own[id] = format_with_code(item.attribute("formatCode").value());
      if (is(item.parent(), "cellXfs")) styles.push_back(own.contains(id) ? own[id] : built_in_format(id));
      if (own.size() > listed_max || styles.size() > listed_max) wrong = damaged();
    });
  }

  /// Nothing: there is no such text.
  std::optional<std::string> shared_text(std::string_view index) const {
    std::size_t n = 0;
    const auto [end, error] = std::from_chars(index.data(), index.data() + index.size(), n);
    if (error != std::errc{} || end != index.data() + index.size() || n >= text_ends.size())
      return std::nullopt;
    const std::size_t begin = n == 0 ? 0 : text_ends[n - 1];
    return texts.substr(begin, text_ends[n] - begin);
  }
};

/// 2 for "C7". Nothing: the cell does not say, and follows the one before it.
std::optional<std::size_t> column_of(std::string_view reference) {
  std::size_t column = 0;
  for (const char c : reference.substr(0, 3))
    if (c >= 'A' && c <= 'Z') column = column * 26 + static_cast<std::size_t>(c - 'A') + 1;
  return column == 0 ? std::nullopt : std::optional(column - 1);
}

// The depths are: 1 worksheet, 2 sheetData, 3 row, 4 c.
class WorkbookRows : public SheetRows {
 public:
  WorkbookRows(std::shared_ptr<Book> book, const std::string& part)
      : book_(std::move(book)), xml_(book_->zip.part(part), std::bind_front(&WorkbookRows::take, this)) {}

  std::optional<SheetRow> next() override {
    while (ready_.empty())
      if (!xml_.read_on()) return std::nullopt;
    auto row = std::move(ready_.front());
    ready_.pop_front();
    return row;
  }

  std::optional<Refusal> refusal() const override {
    if (auto why = book_->refusal()) return why;
    if (!xml_.refusal() || xml_.refusal()->code == Errc::file_refused) return xml_.refusal();
    return Book::damaged();
  }

 private:
  bool take(const pugi::xml_node& element, std::size_t depth) {
    if (depth == 4 && is(element, "c") && is(element.parent(), "row")) take_cell(element);
    if (depth == 3 && is(element, "row")) take_row(element);
    if (depth == 3 && is(element, "col")) take_columns(element);
    return depth <= 4;
  }

  void take_columns(const pugi::xml_node& col) {
    if (!col.attribute("hidden").as_bool() && col.attribute("width").as_double(1) > 0) return;
    const std::size_t last = std::min<std::size_t>(col.attribute("max").as_uint(), hidden_.size());
    for (std::size_t column = std::max(col.attribute("min").as_uint(), 1U); column <= last; ++column)
      hidden_.set(column - 1);
  }

  SheetCell value_of(const pugi::xml_node& c) {
    const std::string_view type = c.attribute("t").value();
    if (type == "inlineStr") return {rich_text(c.child("is"))};
    const auto v = c.child("v");
    const auto text = text_in(v);
    const auto value = trimmed(text);
    if (type == "str" && v) return {unescaped_cell_text(text)};
    if (value.empty()) return {"", c.child("f") ? SheetCell::Kind::no_value : SheetCell::Kind::text};
    if (type == "s") {
      auto shared = book_->shared_text(value);
      if (!shared) xml_.refuse(Book::damaged());
      return {std::move(shared).value_or("")};
    }
    if (type == "b") return {value == "0" ? "FALSE" : "TRUE"};
    if (type == "e" || type == "d") return {std::string(value)};
    const std::size_t style = c.attribute("s").as_uint();
    return number_cell(value, style < book_->styles.size() ? book_->styles[style] : NumberFormat{},
                       book_->dates_from_1904);
  }

  void take_cell(const pugi::xml_node& c) {
    const auto column = column_of(c.attribute("r").value()).value_or(next_column_);
    if (column < next_column_) return xml_.refuse(Book::damaged());
    next_column_ = column + 1;
    auto cell = value_of(c);
    if (cell.text.empty() && cell.kind != SheetCell::Kind::no_value) return;
    row_bytes_ += cell.text.size();
    // A short sheet can name a long text again and again.
    if ((sheet_bytes_ += cell.text.size()) > book_->limits.unpacked_bytes_max)
      return xml_.refuse(Book::too_large(book_->limits.unpacked_bytes_max));
    constexpr CsvLimits limits;
    if (column >= limits.columns_max) row_.problem = say_order_file("csv_many_columns", limits.columns_max);
    if (row_bytes_ > limits.row_bytes_max)
      row_.problem = say_order_file("csv_long_row", limits.row_bytes_max);
    if (!row_.problem.empty()) return row_.cells.clear();
    cell.hidden = hidden_.test(column);
    row_.cells.resize(column);
    row_.cells.push_back(std::move(cell));
  }

  void take_row(const pugi::xml_node& element) {
    const std::size_t number = element.attribute("r") ? element.attribute("r").as_uint() : last_row_ + 1;
    if (number <= last_row_) return xml_.refuse(Book::damaged());
    row_.number = last_row_ = number;
    row_.hidden = element.attribute("hidden").as_bool();
    if (!row_.cells.empty() || !row_.problem.empty()) ready_.push_back(std::move(row_));
    row_ = {};
    next_column_ = row_bytes_ = 0;
  }

  std::shared_ptr<Book> book_;
  XmlStream xml_;
  std::deque<SheetRow> ready_;
  SheetRow row_;
  std::bitset<CsvLimits{}.columns_max> hidden_;
  std::size_t last_row_ = 0, next_column_ = 0, row_bytes_ = 0, sheet_bytes_ = 0;
};

/// The id of its relation has a prefix that each program chooses.
std::string relation_id(const pugi::xml_node& sheet) {
  for (const auto& attribute : sheet.attributes())
    if (std::string_view(attribute.name()).ends_with(":id")) return attribute.value();
  return {};
}

Refusal no_workbook(std::string_view kind) {
  return file_refusal(say_file("other_format", kind), say_file("save_as_xlsx"));
}
}  // namespace

Result<std::vector<Sheet>> workbook_sheets(const FileBytes& content, const WorkbookLimits& limits) {
  const auto book = std::make_shared<Book>(Book{{content, limits.unpacked_bytes_max}, limits});
  if (auto why = book->refusal()) return std::move(*why);
  if (!book->zip.has("_rels/.rels")) return no_workbook(book->zip.has("content.xml") ? ".ods" : "ZIP");
  std::string main;
  for (const auto& [id, relation] : book->relations_of(""))
    if (relation.type == "officeDocument") main = relation.part;
  if (main.ends_with(".bin")) return no_workbook(".xlsb");
  if (main.starts_with("word/")) return no_workbook(".docx");
  auto relations = book->relations_of(main);
  std::vector<Sheet> sheets;
  book->read(main, 3, [&](const pugi::xml_node& element) {
    if (is(element, "workbookPr")) book->dates_from_1904 = element.attribute("date1904").as_bool();
    const std::string_view state = element.attribute("state").as_string("visible");
    const auto relation = relations.find(relation_id(element));
    if (!is(element, "sheet") || state != "visible" || relation == relations.end() ||
        relation->second.type != "worksheet")
      return;
    if (sheets.size() == limits.sheets_max)
      book->wrong = file_refusal(say_file("many_sheets", limits.sheets_max), say_file("only_the_table"));
    sheets.push_back({element.attribute("name").value(), 0, [book, part = relation->second.part] {
                        return std::make_unique<WorkbookRows>(book, part);
                      }});
  });
  for (const auto& [id, relation] : relations) {
    if (relation.type == "sharedStrings" && book->text_ends.empty() && book->zip.has(relation.part))
      book->read_texts(relation.part);
    if (relation.type == "styles" && book->styles.empty()) book->read_styles(relation.part);
  }
  if (auto why = book->refusal()) return std::move(*why);
  if (sheets.empty()) return Book::damaged();
  return sheets;
}
}  // namespace settled

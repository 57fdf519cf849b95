// The reader of each format, and what they share.
#pragma once

#include "formats/lists/list_file.hpp"

#include <optional>

namespace settled {

/// Gathers entries within the limits. It keeps the first refusal.
class ListBuilder {
 public:
  explicit ListBuilder(std::string format) : list{std::move(format)} {}
  /// `line` is where the entry stands in its file.
  void add(ListEntry entry, std::size_t line);
  void refuse(Text why, Text remedy);
  bool is_refused() const { return refusal_.has_value(); }
  Result<ListFile> finish();

  ListFile list;

 private:
  std::size_t names_ = 0;
  std::optional<Refusal> refusal_;
};

/// The parts between these characters, trimmed. None is empty.
std::vector<std::string> parts_between(std::string_view text, std::string_view separators);
/// The years in a text as ListEntry::born has them, widened by `margin` on each side. Empty: it has none.
std::string years_in(std::string_view text, int margin = 0);
inline constexpr int about_years = 3;

/// A phone number with its country code, as a payment has it: "+221770000001". Empty: the text is none.
std::string international_number(std::string_view text);

Result<ListFile> read_un_list(const FileBytes& content);
bool is_of_ofac(const FileBytes& content);
Result<ListFile> read_ofac_list(const std::vector<FileBytes>& files);
bool is_of_eu(const FileBytes& content);
Result<ListFile> read_eu_xml(const FileBytes& content);
Result<ListFile> read_eu_csv(const FileBytes& content);
Result<ListFile> read_list_sheet(const FileBytes& content, const FileChoices& choices);

}  // namespace settled

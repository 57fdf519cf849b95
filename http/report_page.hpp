// A report as a file for spreadsheets, or as a page to print.
#pragma once
#include "http/call.hpp"
#include "http/pending_request.hpp"

namespace settled {

/// How a client wants a report.
struct ReportForm {
  enum class Format : std::uint8_t { json, csv, html };
  Format format = Format::json;
  Lang lang = Lang::en;
};
/// From the parameters `format` and `lang`, or else from the headers Accept and Accept-Language.
ReportForm report_form_of(Call& call, const Query& query);

/// The titles, and how many columns at the beginning are text. The others are numbers.
struct ReportTable {
  std::vector<Text> titles;
  std::size_t texts = 0;
  std::vector<std::vector<std::string>> rows = {};
};

/// One sheet: the cells of `heading`, and then each table with its own first row. In French with semicolons
/// and decimal commas, as spreadsheets there expect.
std::string report_csv(const std::vector<std::string>& heading, std::span<const ReportTable> tables,
                       Lang lang);

class ReportPage {
 public:
  ReportPage(const Text& title, Lang lang);
  void heading(const Text& text);
  void paragraph(const Text& text);
  void table(const ReportTable& table);
  std::string done() const { return html_ + "</html>\n"; }

 private:
  Lang lang_;
  std::string html_;
};

/// REQUIRES: the format is that of `body`, and not JSON. `file_name` is without its extension.
void answer_report(PendingRequest& asker, const ReportForm& form, const std::string& file_name,
                   std::string body);

}  // namespace settled

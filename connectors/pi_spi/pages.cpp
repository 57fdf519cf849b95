#include "connectors/pi_spi/participant.hpp"
#include "text/encoding/hex.hpp"
#include "text/whole_number.hpp"

namespace settled::pi_spi {

Pages::Pages(const std::string& list, const std::string& filter, const char* id_member)
    : first_path_(list + "?size=100" + (filter.empty() ? "" : '&' + filter)), id_member_(id_member) {}

std::string Pages::path() const {
  return page_.empty() ? first_path_ : first_path_ + "&page=" + percent_encoded(page_);
}

std::vector<OperatorAnswer> Pages::take(const HttpResponse& response) {
  const OperatorAnswer answer = said_in(response);
  auto rows = answer.list("data");
  if (response.status != 200 || !rows) throw std::runtime_error(failure_in_words(response));
  page_ = page_after(answer, rows->size());
  has_ended_ = page_.empty();
  std::erase_if(*rows, [&](const OperatorAnswer& one) {
    return !rows_seen_.insert(one.at(id_member_) + ' ' + one.at("statut")).second;
  });
  // New payments push the rows down, so a page or two may only repeat.
  constexpr int without_news_max = 3;
  pages_without_news_ = rows->empty() ? pages_without_news_ + 1 : 0;
  if (!has_ended_ && (pages_without_news_ > without_news_max || !pages_asked_.insert(page_).second))
    throw std::runtime_error("the participant's list repeats its pages, so its end was not reached");
  return std::move(*rows);
}

/// Empty: this page is the last.
std::string Pages::page_after(const OperatorAnswer& answer, std::size_t rows) {
  if (answer.hides("meta.next") || answer.hides("meta.page"))
    throw std::runtime_error("the participant names its next page in a way that we cannot read");
  auto next = answer.at("meta.next"), page = answer.at("meta.page");
  names_next_ = names_next_ || !next.empty();
  if (names_next_) return next;
  const auto number = whole_number_in<int>(std::string_view(page));
  if (!page.empty() && !number) return page;
  // A participant may give no more rows than the API's default.
  constexpr std::size_t full_page_min = 20;
  if (rows < full_page_min) return {};
  // A number is that of this page at some participants, and that of the next one at others.
  if (number && page != page_) return page;
  const auto asked = page_.empty() ? 1 : whole_number_in<int>(std::string_view(page_));
  return asked ? std::to_string(std::int64_t{*asked} + 1) : "";
}

}  // namespace settled::pi_spi

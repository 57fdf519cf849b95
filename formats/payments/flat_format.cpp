// A file of fixed or separated fields, as a record describes it. It has basic Latin characters only.
#include "formats/payments/basic_latin.hpp"
#include "formats/payments/payment_format.hpp"
#include "text/catalogue/banks/bank_files.hpp"

#include <algorithm>

namespace settled {
namespace {

/// The field of the order that a client can mend.
const char* field_behind(LayoutValue value) {
  switch (value) {
    case LayoutValue::name:
      return "/beneficiary/name";
    case LayoutValue::account:
    case LayoutValue::national_account:
      return "/beneficiary/account_number";
    case LayoutValue::bank:
      return "/beneficiary/bank";
    case LayoutValue::clearing_number:
      return "/beneficiary/clearing_number";
    case LayoutValue::purpose:
      return "/purpose";
    case LayoutValue::amount:
    case LayoutValue::amount_minor:
    case LayoutValue::total:
    case LayoutValue::total_minor:
      return "/amount";
    default:
      return "";
  }
}

struct FlatFile {
  const AccountHolder& holder;
  const PaymentLayout& layout;
  const FileHead& head;
  std::span<const SettlementPtr> payments;
  std::int64_t total = total_of(payments);
  std::string bytes = {};

  std::string decimal(std::int64_t minor) const {
    auto text = format_amount(minor, payments.front()->order.amount.currency);
    std::ranges::replace(text, '.', layout.decimal.front());
    return text;
  }

  std::string date() const {
    const auto day = execution_date(payments.front(), head.at);
    auto text = layout.date;
    for (const auto& [letters, from] :
         {std::pair<std::string_view, std::size_t>("YYYY", 0), {"YY", 2}, {"MM", 5}, {"DD", 8}})
      if (const auto at = text.find(letters); at != text.npos)
        text.replace(at, letters.size(), day, from, letters.size());
    return text;
  }

  /// No field is quoted, so a text must not have the separator. Nor may it begin like a formula.
  std::string words(const std::string& text) const {
    auto plain = in_basic_latin(text).text;
    if (!layout.separator.empty()) std::ranges::replace(plain, layout.separator.front(), ' ');
    return plain.erase(0, plain.find_first_not_of("+- "));
  }

  /// Only ids and the payer's name are cut to `room`.
  std::string text_of(LayoutValue value, std::size_t row, std::size_t room) const {
    const SettlementOrder& order = payments[row]->order;
    switch (value) {
      case LayoutValue::message_id:
        return head.message_id.substr(head.message_id.size() - std::min(room, head.message_id.size()));
      case LayoutValue::date:
        return date();
      case LayoutValue::count:
        return std::to_string(payments.size());
      case LayoutValue::total:
        return decimal(total);
      case LayoutValue::total_minor:
        return std::to_string(total);
      case LayoutValue::currency:
        return std::string(order.amount.currency.code());
      case LayoutValue::our_name:
        return words(holder.name).substr(0, room);
      case LayoutValue::our_account:
        return words(order.payer.id.id);
      case LayoutValue::our_bank:
        return holder.bank;
      case LayoutValue::number:
        return std::to_string(row + 1);
      case LayoutValue::reference:
        return payments[row]->reference.substr(0, room);
      case LayoutValue::amount:
        return decimal(order.amount.minor);
      case LayoutValue::amount_minor:
        return std::to_string(order.amount.minor);
      case LayoutValue::name:
        return words(order.payee.name);
      case LayoutValue::account:
        return order.payee.id.id;
      case LayoutValue::national_account:
        return order.payee.id.id.substr(order.payee.id.type == IdType::IBAN ? 4 : 0);
      case LayoutValue::bank:
        return order.payee.bank;
      case LayoutValue::clearing_number:
        return order.payout.clearing_number;
      case LayoutValue::purpose:
        return words(order.purpose);
      case LayoutValue::payer_name:
        return words(order.payer.name).substr(0, room);
    }
    return {};
  }

  std::optional<Refusal> add_line(const std::vector<LayoutField>& fields, std::size_t row) {
    for (const LayoutField& field : fields) {
      const auto room = field.width == 0 ? std::string::npos : field.width;
      const auto text = field.value ? text_of(*field.value, row, room) : field.text;
      if (field.value == LayoutValue::clearing_number && text.empty())
        return Refusal{Errc::missing_field, field_behind(*field.value),
                       say_bank_file("layout_needs_value", to_string(*field.value))};
      if (field.value && text.size() > room)
        return Refusal{
            Errc::invalid_value, field_behind(*field.value),
            say_bank_file("too_long_for", holder.bank + " (" + std::string(to_string(*field.value)) + ')',
                          room, text.size()),
            say_bank_file("shorter_text")};
      const auto free = field.width - std::min(field.width, text.size());
      bytes.append(field.zeros ? free : 0, '0')
          .append(text)
          .append(field.zeros || !layout.separator.empty() ? 0 : free, ' ');
      bytes += &field == &fields.back() ? layout.line_end : layout.separator;
    }
    return std::nullopt;
  }
};

class FlatFormat final : public PaymentFormat {
 public:
  FlatFormat(AccountHolder holder, FindLayout layout)
      : holder_(std::move(holder)), layout_(std::move(layout)) {}

  std::optional<Refusal> objection(const SettlementOrder& order) const override {
    const SettlementPtr alone(Settlement{.order = order});
    const auto file = write({}, {&alone, 1});
    if (!file) return file.refusal();
    const auto layout = layout_();
    if (!layout) return layout.refusal();
    const bool has_field = std::ranges::any_of(
        (*layout)->row, [](const LayoutField& field) { return field.value == LayoutValue::clearing_number; });
    return has_field ? std::nullopt : loses_clearing_number(holder_.bank, order);
  }

  Result<WrittenFile> write(const FileHead& head, std::span<const SettlementPtr> payments) const override {
    const auto layout = layout_();
    if (!layout) return layout.refusal();
    FlatFile file{holder_, **layout, head, payments};
    auto wrong = file.add_line(file.layout.header, 0);
    for (std::size_t row = 0; row < payments.size() && !wrong; ++row) {
      wrong = against_scheme(payments[row]->order, holder_, true);
      if (!wrong) wrong = file.add_line(file.layout.row, row);
    }
    if (!wrong) wrong = file.add_line(file.layout.trailer, 0);
    if (wrong) return std::move(*wrong);
    return WrittenFile{"flat", file.layout.separator.empty() ? ".txt" : ".csv", std::move(file.bytes)};
  }

 private:
  const AccountHolder holder_;
  const FindLayout layout_;
};

}  // namespace

std::unique_ptr<PaymentFormat> flat_format(AccountHolder holder, FindLayout layout) {
  return std::make_unique<FlatFormat>(std::move(holder), std::move(layout));
}
}  // namespace settled

#include "connectors/mtn_momo/mtn_momo.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {

Result<OperatorBalance> MtnMomo::balance(const std::string&, Currency currency) {
  OperatorBalance all;
  for (const Product& product : {Product{settings_.disbursement, "/disbursement", disbursement_},
                                 Product{settings_.collection, "/collection", collection_}}) {
    if (!product.keys.given()) continue;
    auto request = request_to(product, product.path + "/v1_0/account/balance");
    request.total_max = settings_.line.inquiry_max;
    const HttpResponse response = product.client.await(std::move(request));

    const auto said = json_value_from(response.body).value_or(JsonValue{});
    if (const auto kept_in = currency_from(text_of(said, "currency")); kept_in && *kept_in != currency)
      return Refusal{Errc::currency_mismatch, "",
                     say_books("no_balance", name(), currency.code(), kept_in->code())};
    const auto minor = parse_signed_amount(text_of(said, "availableBalance"), currency);
    const auto sum = minor ? checked_add(all.minor, *minor) : minor;
    if (response.status != 200 || !sum || text_of(said, "currency") != currency.code()) {
      return no_balance(name(), currency, response);
    }
    all.minor = *sum;
    all.answer += response.body;
    if (!settings_.separate_balances) break;
  }
  return all;
}
}  // namespace settled

#include "tools/drill/load.hpp"

#include "tools/drill/plan.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::drill {
namespace {
using nlohmann::ordered_json;
using namespace std::chrono_literals;

/// An answer that the client may rely on. 0: it must ask again.
int definite_status(int status, const ordered_json& answer) {
  if (status == 409 && answer.is_object() && answer.value("code", "") == "idempotency_in_progress") return 0;
  return status;
}

void tell_receipt(History& history, Order& order, int status, const ordered_json& receipt) {
  if (!receipt.is_object()) return history.told(order, 0, "", "", false);
  if (order.kind == Order::Kind::funding)
    return history.told(order, status, receipt.value("journal", ""), "", false);
  if (status != (order.kind == Order::Kind::inside ? 201 : 202))
    return history.told(order, definite_status(status, receipt), "", receipt.dump(), false);
  history.told(order, status, receipt.value("id", ""), receipt.dump(),
               receipt.contains("failure") && !receipt["failure"].is_null());
}

void tell_batch(History& history, const std::vector<Order*>& orders, const Reply& reply) {
  const auto answer = ordered_json::parse(reply.body, nullptr, false);
  const bool whole = reply.status == 200 && answer.is_object() && answer.contains("results") &&
                     answer["results"].size() == orders.size();
  for (std::size_t i = 0; i < orders.size(); ++i) {
    if (!whole) {
      history.told(*orders[i], reply.indefinite() ? reply.status : definite_status(reply.status, answer), "",
                   reply.body, false);
      continue;
    }
    const auto& element = answer["results"][i];
    const int status = element.value("status", 0);
    tell_receipt(history, *orders[i], status, status == 202 ? element["settlement"] : element);
  }
}

std::string batch_body(const std::vector<Order*>& orders) {
  std::string out = R"({"orders":[)";
  for (const Order* order : orders) {
    if (out.back() == '}') out += ',';
    out += R"({"idempotency_key":")" + order->key + "\"," + order->body.substr(1);
  }
  return out + "]}";
}
}  // namespace

Load::Load(const Site& site, History& history, std::vector<Call> calls, int connections,
           std::chrono::milliseconds pause)
    : site_(site), history_(history), calls_(std::move(calls)), pause_(pause), working_(connections) {
  for (int i = 0; i < connections; ++i) threads_.emplace_back([this] { run(); });
}
Load::~Load() {
  stopped_ = true;
  for (auto& t : threads_) t.join();
}

void Load::run() {
  std::unique_ptr<Web> web;
  for (std::size_t i = next_++; i < calls_.size() && !stopped_ && !enough_; i = next_++) {
    finish(calls_[i], web);
    if (pause_.count() > 0) std::this_thread::sleep_for(pause_);
  }
  --working_;
}

void Load::finish(const Call& call, std::unique_ptr<Web>& web) {
  auto left = call.orders;
  for (bool first = true; !left.empty() && !stopped_; first = false) {
    if (!first) std::this_thread::sleep_for(10ms);
    // After a restart, settled may have another port.
    if (const auto at = site_.endpoint(); !web || web->url() != at.http)
      web = std::make_unique<Web>(at.http, at.api_key);
    for (Order* order : left) history_.intend(*order);
    // An order that was sent in a batch may be repeated alone, because only the key counts.
    if (left.size() == 1) {
      const auto reply = web->post(left[0]->path, left[0]->body, left[0]->key);
      if (reply.indefinite())
        history_.told(*left[0], reply.status, "", "", false);
      else
        tell_receipt(history_, *left[0], reply.status, ordered_json::parse(reply.body, nullptr, false));
    } else {
      tell_batch(history_, left,
                 web->post("/api/v1/settlements/batch", batch_body(left), "batch-" + left[0]->key));
    }
    std::erase_if(left, [this](const Order* order) { return history_.answered(*order); });
  }
}

namespace {
std::string order_json(const Order& o, const std::string& obligation) {
  ordered_json body{{"obligation_id", obligation}, {"from_bank", o.from},    {"to_bank", o.to},
                    {"amount", o.amount},          {"currency", o.currency}, {"method", "MOCK"}};
  if (o.collects) body["kind"] = "collection";
  return body.dump();
}

void set_amount(Order& order, std::int64_t minor) {
  order.minor = minor;
  order.amount = std::to_string(minor);
  if (order.currency == "GHS") {
    const auto cents = std::to_string(100 + minor % 100).substr(1);
    order.amount = std::to_string(minor / 100) + '.' + cents;
  }
}

Order draw_order(const Town& town, std::mt19937_64& chance, int round, int number) {
  Order order;
  order.round = round;
  order.key = "r" + std::to_string(round) + '-' + std::to_string(number);
  const auto pick = [&](auto fits) -> const Town::Bank& {
    for (;;)
      if (const auto& bank = town.banks[chance() % town.banks.size()]; fits(bank)) return bank;
  };
  order.collects = one_in(chance, 8);
  const auto& from = pick([&](const Town::Bank& b) { return order.collects ? b.is_paid : b.pays; });
  const auto& to = pick(
      [&](const Town::Bank& b) { return b.is_paid && b.currency == from.currency && b.bic != from.bic; });
  order.from = from.bic;
  order.to = to.bic;
  order.currency = from.currency;
  set_amount(order, between(chance, 100, 2'000));
  order.body = order_json(order, "ob-" + order.key);
  return order;
}

/// A transfer between two wallets, or a refund of 1 franc for one of `paid`.
Order draw_transfer(const Town& town, std::mt19937_64& chance, int round, int number,
                    const std::vector<Order*>& paid) {
  Order order;
  order.kind = Order::Kind::inside;
  order.round = round;
  order.key = "r" + std::to_string(round) + "-t" + std::to_string(number);
  order.currency = "XOF";
  ordered_json body;
  if (!paid.empty() && one_in(chance, 4)) {
    const Order& first = *paid[chance() % paid.size()];
    order.path = "/api/v1/transfers/" + first.id + "/refund";
    order.from = first.to;
    order.to = first.from;
    set_amount(order, 1);
  } else {
    const auto from = chance() % town.wallets.size();
    order.path = "/api/v1/transfers";
    order.from = town.wallets[from];
    order.to = town.wallets[(from + 1) % town.wallets.size()];
    set_amount(order, between(chance, 500, 2'000));
    body = {{"sender_msisdn", order.from}, {"receiver_msisdn", order.to}};
  }
  body["amount"] = order.amount;
  body["currency"] = order.currency;
  order.body = body.dump();
  return order;
}

/// Gives the order an error in its form, so that it is never recorded.
void spoil(Order& order, std::mt19937_64& chance) {
  order.kind = Order::Kind::bad;
  auto body = ordered_json::parse(order.body);
  switch (between(chance, 0, 4)) {
    case 0:
      body["amount"] = "0";
      break;
    case 1:
      body["amount"] = "10.999";
      break;
    case 2:
      body["to_bank"] = order.from;
      break;
    case 3:
      body["currency"] = "ZZZ";
      break;
    default:
      body["surprise"] = true;
  }
  order.body = body.dump();
}

/// None for the smallest amounts, which an operator would not pay on.
void charge_transfers(const Site& site) {
  const auto send = [&](const char* method, const char* more, const char* person, const std::string& body) {
    const auto key = content_of(site.data() / person);
    return site.web()->send(
        method, std::string("/api/v1/records/fee_schedule/GHS-transfer") + more,
        {{"X-API-Key", key.substr(0, key.find('\n'))}, {"Content-Type", "application/json"}}, body);
  };
  const auto asked = send("PUT", "", "api_key",
                          R"({"value":{"paid_by":"receiver","bands":[{"up_to":"2"},{"percent":"2"}]}})");
  const auto approved = send("POST", "/approve", "approver_key",
                             ordered_json{{"digest", asked.text("proposal/digest")}}.dump());
  if (approved.status != 200) throw Broken("the fee of transfers was not set: " + asked.body + approved.body);
}
}  // namespace

Order draw_payment(const Town& town, std::mt19937_64& chance, int round, int number,
                   const std::string& customer) {
  constexpr const char* prefixes[] = {"+23324", "+23320", "+23326"};  // MTN, Telecel, AT
  int made = 0;
  const auto phone = [&] {
    return prefixes[chance() % 3] + std::to_string(++made * 1'000'000 + between(chance, 0, 98'000));
  };
  Order order;
  order.round = round;
  order.key = "r" + std::to_string(round) + "-p" + std::to_string(number);
  order.path = "/api/v1/payments/initiate";
  order.currency = "GHS";
  set_amount(order, between(chance, 100, 2'000));
  ordered_json body{
      {"amount", order.amount}, {"currency", order.currency}, {"reference", "pay " + order.key}};
  const int type = between(chance, 0, 2);
  body["type"] = type == 0 ? "collect" : type == 1 ? "disburse" : "transfer";
  if (type != 1) body["payer_msisdn"] = phone();
  if (type != 0) body["payee_msisdn"] = phone();
  if (type != 2) body["account"] = town.shop;
  if (!customer.empty()) {
    auto& first = body[type == 1 ? "payee_msisdn" : "payer_msisdn"].get_ref<std::string&>();
    first.replace(first.size() - customer.size(), customer.size(), customer);
  }
  order.body = body.dump();
  return order;
}

std::vector<Call> draw_calls(History& history, const Town& town, std::mt19937_64& chance, int round,
                             int orders, int batch_max) {
  std::vector<Order*> known, transfers;
  for (Order& order : history.orders()) {
    const bool settlement = order.path == "/api/v1/settlements";
    if (order.kind == Order::Kind::good && settlement && order.status == 202) known.push_back(&order);
    if (order.path == "/api/v1/transfers" && order.status == 201) transfers.push_back(&order);
  }
  std::vector<Call> calls;
  const auto add = [&](Call call) {
    // Twice in a row, so that two connections send it at the same time.
    if (one_in(chance, 8)) calls.push_back(call);
    calls.push_back(std::move(call));
  };
  for (int n = 0; n < orders;) {
    Call call;
    for (int size = one_in(chance, 2) || batch_max < 2 ? 1 : between(chance, 2, batch_max);
         size > 0 && n < orders; --size, ++n) {
      Order order = draw_order(town, chance, round, n);
      if (one_in(chance, 16)) spoil(order, chance);
      call.orders.push_back(&history.add(std::move(order)));
    }
    add(std::move(call));
    if (one_in(chance, 4)) add({{&history.add(draw_transfer(town, chance, round, n, transfers))}});
    if (one_in(chance, 4) && !town.shop.empty()) add({{&history.add(draw_payment(town, chance, round, n))}});
    if (known.empty() || !one_in(chance, 8)) continue;
    // Another order with a key that is already used.
    Order other = *known[chance() % known.size()];
    other.kind = Order::Kind::other;
    other.round = round;
    other.tries = other.answers = other.status = 0;
    other.id.clear();
    other.receipt.clear();
    set_amount(other, other.minor + 1);
    other.body = order_json(other, "ob-" + other.key);
    add({{&history.add(std::move(other))}});
  }
  return calls;
}

std::vector<Call> draw_refunds(History& history, const Site& site, int round) {
  std::vector<Call> calls;
  const auto paid = site.web()->get("/api/v1/payments?outcome=succeeded&limit=10");
  if (paid.status != 200) return calls;
  for (const auto page = ordered_json::parse(paid.body); const auto& payment : page.at("data")) {
    const auto id = payment.value("id", "");
    if (payment.at("type") == "disburse" ||
        std::ranges::count(history.orders(), "back-" + id, &Order::key) > 0)
      continue;
    const auto minor = [&](const char* member) {
      auto digits = payment.at(member).get<std::string>();
      std::erase(digits, '.');
      return std::stoll(digits);
    };
    Order back{.round = round,
               .key = "back-" + id,
               .path = "/api/v1/payments/" + id + "/refund",
               .body = "{}",
               .currency = payment.value("currency", "")};
    set_amount(back, minor("amount") - (payment.at("type") == "transfer" ? minor("fee") : 0));
    calls.push_back({{&history.add(std::move(back))}});
  }
  return calls;
}

Call draw_funding(History& history, const Town& town, std::mt19937_64& chance, int round) {
  Order order;
  order.kind = Order::Kind::funding;
  order.round = round;
  order.key = "r" + std::to_string(round) + "-funds";
  order.currency = "XOF";
  set_amount(order, between(chance, 1'000, 6'000));
  order.path = "/api/v1/accounts/" + town.poor_account + "/fund";
  order.body = ordered_json{{"amount", order.amount}, {"currency", order.currency}}.dump();
  return {{&history.add(std::move(order))}};
}

std::string open_account(const Site& site, const std::string& kind, const std::string& holder,
                         const std::string& currency, const std::string& amount, bool by_default) {
  const auto web = site.web();
  ordered_json body{{"kind", kind}, {kind == "wallet" ? "msisdn" : "bank", holder}, {"currency", currency}};
  if (by_default) body["default"] = true;
  const auto opened = web->post("/api/v1/accounts", body.dump());
  const auto account = ordered_json::parse(opened.body, nullptr, false);
  if (opened.status != 201 || !account.is_object()) throw Broken("an account was not opened: " + opened.body);
  auto id = account.value("id", "");
  if (amount.empty()) return id;
  const auto funded =
      web->post("/api/v1/accounts/" + id + "/fund",
                ordered_json{{"amount", amount}, {"currency", currency}}.dump(), "first-funds-" + id);
  if (funded.status != 201) throw Broken("an account was not funded: " + funded.body);
  return id;
}

Town Town::build(const Site& site) {
  Town town;
  for (const char* bic : {"ABIDCIAB", "DAKRSNDA", "COTOBJBJ", "BAMKMLBA"}) {
    open_account(site, "vostro", bic, "XOF", "100000000000");
    town.banks.push_back({bic, "XOF"});
  }
  town.poor_account = open_account(site, "vostro", "LOMETGTG", "XOF", "");
  town.banks.push_back({"LOMETGTG", "XOF"});
  for (const char* bic : {"ACCRGHAC", "KUMAGHKU"}) {
    open_account(site, "vostro", bic, "GHS", "1000000000.00");
    town.banks.push_back({bic, "GHS"});
  }
  for (const char* phone : {"+221771234567", "+2250701020304", "+22890112233"}) {
    open_account(site, "wallet", phone, "XOF", "100000000000");
    town.wallets.emplace_back(phone);
  }
  open_account(site, "nostro", "DAKRSNDA", "XOF", "500000000000", true);
  open_account(site, "nostro", "ABIDCIAB", "XOF", "500000000000");
  open_account(site, "nostro", "KUMAGHKU", "GHS", "1000000000.00", true);
  if (site.web()->get("/api/v1/connectors/mtn_momo").status != 200) return town;
  for (const char* wallet_operator : {"MTN-GH", "TELECEL-GH", "AT-GH"})
    open_account(site, "nostro", wallet_operator, "GHS", "1000000000.00");
  charge_transfers(site);
  town.shop = open_account(site, "wallet", "+233551112223", "GHS", "1000000000.00");
  return town;
}
}  // namespace settled::drill

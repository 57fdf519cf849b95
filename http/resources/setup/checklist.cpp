// The set-up checklist. This file gathers the facts, and domain/setup/checklist.cpp judges them.
#include "domain/setup/checklist.hpp"

#include "domain/access/access.hpp"
#include "domain/access/access_key.hpp"
#include "domain/books/own_account.hpp"
#include "domain/merchants/merchant_plan.hpp"
#include "domain/records/json_fields.hpp"
#include "http/call.hpp"
#include "http/front/gate.hpp"
#include "http/resources/payouts/payout_json.hpp"
#include "http/resources/resources.hpp"
#include "http/tasks.hpp"

namespace settled {
namespace {
void checklist_shape(Shape out, const std::vector<SetupStep>& steps, const GateRules& gate, Lang lang) {
  out.named("Setup");
  out.flag("done", std::ranges::none_of(steps, &SetupStep::is_left), {"Each step is done or skipped."});
  out.text("environment", gate.environment);
  out.list("steps", steps, [&](const SetupStep& step) {
    out.text("name", step.name, {"A record of the kind setup_step with this name skips it."});
    out.text("title", step.title.in(lang));
    out.text("state", to_string(step.state), {.one_of = "open|waiting|done|skipped"});
    out.text("text", step.text.in(lang));
    out.text_or_null(
        "action", to_string(step.action),
        {.says = "What a person can do next. Null: nothing, or an earlier step comes first.",
         .one_of = "invite|read_manual|connect|open_account|give_number|approve|mark_account|"
                   "load_list|add_merchant|collect|record_deposit|settle|show_merchant|show_payout"});
    out.text_or_null("subject", step.subject,
                     {"Of the action: KIND:NAME of a record, or an account, a merchant or a payout."});
    out.text_or_null("alert", step.alert, {"The kind in GET /api/v1/concerns that reports the same."});
  });
  out.texts("secret_prefixes", gate.connector_secrets,
            {"Where the secrets of a connector can be stored: the setting security.connector_secrets."});
}

/// Asks one source after the other, and then answers.
class ChecklistReading : public std::enable_shared_from_this<ChecklistReading> {
 public:
  ChecklistReading(FrontContext context, PendingPtr asker, GateRules gate, Micros now)
      : context_(context),
        asker_(std::move(asker)),
        gate_(std::move(gate)),
        facts_{.in_development = gate_.development, .now = now} {}

  void read_records(std::span<const RecordType* const> kinds) {
    // Without a kind, the ledger answers with the proposals.
    const ReadRecords question{kinds.empty() ? "" : std::string(kinds.front()->name), ""};
    ask<RecordsFound>(&FrontActors::ledger, question, [this, kinds](const RecordsFound& found) {
      learn(found.records);
      if (kinds.empty()) return read_alerts(false);
      read_records(kinds.subspan(1));
    });
  }

 private:
  template <class Answer, class Handle, class Question, class Then>
  void ask(Handle FrontActors::*whom, Question question, const Then& then) {
    context_.ask<Answer>(
        whom, std::move(question), asker_,
        [self = shared_from_this(), then](PendingRequest&, const Answer& found) { then(found); });
  }

  void learn(const Records& more) {
    for (const RecordType& type : record_types())
      for (const auto name : more.names(type.name))
        if (facts_.records.history(type.name, name).empty())
          for (const Record& version : more.history(type.name, name)) facts_.records.add(version);
  }

  /// The database's part of the alerts takes long, so its last answer stands if there is one.
  void read_alerts(bool asks_database) {
    ask<ConcernList>(&FrontActors::concerns, ReadConcerns{asks_database},
                     [this, asks_database](const ConcernList& list) {
                       if (list.database_read_at == 0 && !asks_database) return read_alerts(true);
                       facts_.alerts = list.all;
                       read_connections();
                     });
  }

  void read_connections() {
    ask<ConnectorsFound>(&FrontActors::banks, ReadConnectors{}, [this](const ConnectorsFound& found) {
      for (const ConnectorView& one : found.connectors)
        if (one.setup.status == ConnectorStatus::active && one.type != "on_us" && !one.setup.carries.empty())
          facts_.connections.push_back({one.name, std::ranges::contains(one.setup.carries, "wallets")});
      read_accounts(AccountKind::treasury);
    });
  }

  void read_accounts(AccountKind kind) {
    ListAccounts question;
    question.kind = to_string(kind);
    question.limit = 200;
    const auto take = [this, self = shared_from_this(), kind](PendingRequest&, const AccountPage& page) {
      std::ranges::copy_if(page.items, std::back_inserter(facts_.accounts),
                           [](const Account& one) { return one.status == AccountStatus::open; });
      if (kind == AccountKind::treasury) return read_accounts(AccountKind::nostro);
      read_settlements();
    };
    context_.search<AccountPage>(std::move(question), asker_, take, {});
  }

  void read_settlements() {
    ask<MerchantSettlementPage>(&FrontActors::settler_reader, ListMerchantSettlements{.limit = 20},
                                [this](const MerchantSettlementPage& page) {
                                  for (const MerchantSettlementView& one : page.items) {
                                    // An installation that archives its months is set up.
                                    const auto stage =
                                        one.payout.empty() ? "paid" : stage_of_payout(one.payout);
                                    facts_.has_settled = facts_.has_settled || stage == "paid";
                                    if (stage == "waiting" || stage.starts_with("in_"))
                                      facts_.open_settlement = one.settlement.payout.text();
                                  }
                                  facts_.has_settled = facts_.has_settled || page.next != Uuid{};
                                  read_merchant();
                                });
  }

  void read_merchant() {
    const auto plans = facts_.records.in_force(merchant_plan_type.name, facts_.now);
    // The name of a plan is the id of its wallet, and ids grow with time.
    const auto plan = plans.empty() ? std::nullopt
                                    : merchant_plan(facts_.records,
                                                    AccountId::from(plans.front()->name).value(), facts_.now);
    if (!plan) return answer();
    facts_.merchant = SetupFacts::Merchant{
        .id = plan->merchant, .name = participant_name(plan->merchant), .wallet = plan->wallet};
    if (facts_.has_settled) return answer();
    ask<MerchantFound>(&FrontActors::settler_reader, ReadMerchant{plan->merchant},
                       [this, plan = *plan](const MerchantFound& found) {
                         for (const MerchantFound::Wallet& wallet : found.wallets)
                           if (wallet.account.id == plan.wallet) note_sales(wallet, plan);
                         answer();
                       });
  }

  std::string participant_name(const std::string& id) const {
    const Record* participant = facts_.records.in_force(participant_type.name, id, facts_.now);
    const auto name = participant ? text_of(json_value_from(participant->value).value(), "name") : "";
    return name.empty() ? id : name;
  }

  void note_sales(const MerchantFound::Wallet& wallet, const MerchantPlan& plan) {
    SetupFacts::Merchant& merchant = facts_.merchant.value();
    merchant.has_collected = wallet.volume.collections > 0;
    if (wallet.next && plan.delay_days == 0 && plan.pays_from <= facts_.now)
      merchant.payable_now = wallet.next->draft.amount;
  }

  void answer() {
    facts_.has_two_people = context_.state.keys->has_two_people(facts_.now);
    answer_with(*asker_, 200, checklist_shape, setup_checklist(facts_), gate_, asker_->lang);
  }

  const FrontContext context_;
  const PendingPtr asker_;
  const GateRules gate_;
  SetupFacts facts_;
};

Task show_checklist(Call& call) {
  query_of(call);
  return [gate = call.gate, now = call.now](FrontContext context, const PendingPtr& asker) {
    static constexpr std::array kinds{&own_account_type, &merchant_plan_type, &setup_step_type};
    std::make_shared<ChecklistReading>(context, asker, gate, now)->read_records(kinds);
  };
}
}  // namespace

Resource checklist_resource() {
  return {.shapes = {described<checklist_shape>},
          .routes = {{.method = "GET",
                      .pattern = "/api/v1/setup",
                      .summary = "The set-up checklist: what this installation still needs",
                      .needs = Scope::settings_write,
                      .answer = "Setup",
                      .refusals = {Errc::search_too_long},
                      .read = show_checklist}}};
}
}  // namespace settled

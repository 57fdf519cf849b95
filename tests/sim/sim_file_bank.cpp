#include "tests/sim/sim_file_bank.hpp"

#include "formats/payments/iso_format.hpp"
#include "tools/sandbox/files/bank_answers.hpp"

namespace settled::tests {
namespace {
using namespace std::chrono_literals;

/// It is no std::exception, so the file sender cannot tidy up.
struct FileSenderDies {};

}  // namespace

SimFileBank::SimFileBank(VirtualActors& world, Verdict& verdict, SimProcess& process, std::string bic)
    : world_(world),
      verdict_(verdict),
      process_(process),
      books_(*process.settings().store.books),
      bic_(std::move(bic)) {
  auto& chance = world_.chance();
  rules_ = {.gathering = {.payments_max = chance.one_of<std::size_t>(1, 3, 100), .wait = 1s},
            .refuses_duplicates = chance.per_mille(300),
            .atomic_rename = chance.per_mille(400),
            .give_up_after = chance.one_of(2s, 3'600s),
            .poll_every = 2s};
  const PayoutOffer offer{.bank = bic_,
                          .slice_max = {{*currency_from("XOF"), 150}},
                          .in_flight_max = chance.one_of<std::size_t>(2, 100)};
  process_.add_rail(
      {.connector = bic_, .banks = {"*"}, .terms = {offer, {Flow::payout_slice, Flow::own_transfer}, true}},
      [this] { return connect(); });
  round();
}

std::shared_ptr<Connector> SimFileBank::connect() {
  file_sender_.reset();
  channel_ = std::make_shared<FileChannel>(FileChannel{
      .connector = bic_,
      .bank = bic_,
      .rules = rules_,
      .queue = std::make_shared<FileQueue>(world_.wall(), world_.steady()),
      .format =
          std::make_shared<IsoFormat>(AccountHolder{"The House", "Dakar", "SN", "", bic_}, IsoProfile{}),
      .transport = {this, [](const FileTransport*) {}}});
  Capability capability = file_capability;
  capability.not_found_final_after = 1ms;
  return std::make_shared<FileConnector>(*channel_, capability);
}

FileSenderLinks SimFileBank::links() {
  const auto wake = [this](const std::vector<FiledPayment>& payments) {
    for (const FiledPayment& one : payments) caf::anon_send(process_.intake(), WatchEnded{{one.settlement}});
  };
  // Nothing may block here. So the file sender gets its answer when it reads the file again.
  const auto book = [this](const std::vector<ToldFacts>& told) {
    caf::anon_send(process_.intake(), TellFacts{told});
    for (const ToldFacts& one : told)
      for (const PaymentFact& fact : one.facts)
        if (std::ranges::count(books_.history_of(one.settlement).facts, fact.kind, &PaymentFact::kind) == 0)
          throw std::runtime_error("no answer yet");
    return std::vector<Text>();
  };
  const auto announce = [this](const FileChannel&, const BankFile& file, const std::vector<Text>& faults) {
    if (file.state == FileState::quarantined)
      verdict_.fail("a true answer is in quarantine: " + file.problem.in(Lang::en));
    if (file.incoming && !faults.empty())
      verdict_.fail("a true answer has a fault: " + faults.front().in(Lang::en));
  };
  return {.clock = world_.wall(),
          .steady = world_.steady(),
          .ids = world_.ids(),
          .wake = wake,
          .tell_facts = book,
          .announce = announce};
}

void SimFileBank::round() {
  world_.after(500ms, [this] { round(); });
  if (!process_.runs() || !channel_) return;
  if (!file_sender_)
    file_sender_ = std::make_unique<FileSender>(
        std::make_unique<MemoryFileStore>(kept_, books_, [this] { may_fail(true); }), links());
  try {
    file_sender_->round(channel_);
  } catch (const FileSenderDies&) {
    file_sender_.reset();
  }
  if (!world_.chance().per_mille(100)) return;
  end_doubts();
  end_reviews();
}

void SimFileBank::end_doubts() {
  for (const auto& [reference, one] : kept_.payments) {
    const SettlementId id = one.settlement->id;
    if (!one.file || final_status(books_.settlements.at(id).settlement->status)) continue;
    const BankFile& file = kept_.files.at(one.file);
    const bool is_sent_again = (rules_.refuses_duplicates || rules_.atomic_rename) &&
                               !MemoryFileStore(kept_, books_, {}).has_ended_payment(file.id);
    const bool never_arrives =
        !is_sent_again && file.state == FileState::in_doubt && !received_.contains(file.message_id);
    const bool refused = file.uploads > 1 && refused_.contains(reference) && at_rest();
    if (never_arrives || refused) two_people(ActionKind::resolve, id, "not_executed");
  }
}

void SimFileBank::end_reviews() {
  for (const auto& [id, row] : books_.settlements)
    if (row.settlement->status == Status::VALIDATING &&
        (row.settlement->order.payout.id || is_own_transfer(row.settlement->order)))
      two_people(ActionKind::decide, id, world_.chance().one_of("release", "reject"));
}

void SimFileBank::two_people(ActionKind kind, SettlementId id, const char* verdict) {
  world_.system().spawn(
      [=, ledger = process_.ledger(), intake = process_.intake()](caf::event_based_actor* self) {
        self->request(ledger, 5s,
                      ProposeAction{Caller::a_person("awa"), kind, id, verdict, "we have asked the bank"})
            .then(
                [intake](const ActionAnswered& asked) {
                  if (asked.action.id)
                    caf::anon_send(intake, ApproveAction{.caller = Caller::a_person("kofi"),
                                                         .action = asked.action.id,
                                                         .digest = asked.action.digest});
                },
                [](const caf::error&) {});
      });
}

void SimFileBank::may_fail(bool in_store) {
  if (!world_.chance().per_mille(trouble)) return;
  verdict_.note("FAULT at the courier of " + bic_);
  if (world_.chance().per_mille(400)) throw FileSenderDies{};
  if (in_store) throw std::runtime_error("the database is away");
  throw TransportFailure(TransportFailure::Cause::line, "cut", "the line is cut");
}

void SimFileBank::answer(const std::string& bytes) {
  for (int copies = world_.chance().one_of(1, 1, 2); copies > 0; --copies) {
    ++on_the_way_;
    world_.after(std::chrono::milliseconds(world_.chance().between(1, 20'000)), [this, bytes] {
      --on_the_way_;
      inbox_[std::to_string(++answers_)] = bytes;
    });
  }
}

void SimFileBank::pay(const std::string& bytes) {
  using namespace sandbox;
  const auto file = read_client_file(bytes);
  if (!file.wrong.empty()) verdict_.fail("the bank refuses a file with " + file.wrong);
  if (!received_.insert(file.message_id).second && rules_.refuses_duplicates)
    return answer(status_report("copy", file, "RJCT", "DU01"));
  std::vector<StatusLine> lines;
  for (const auto& [order, message_id, wrong] : file.items) {
    const std::string code =
        world_.chance().per_mille(250) ? world_.chance().one_of("AM04", "AC04", "RR04") : "";
    const Payment payment{.id = "bp",
                          .reference = order.reference,
                          .amount = order.amount,
                          .standing = code.empty() ? Standing::COMPLETED : Standing::REJECTED,
                          .code = code};
    lines.push_back({message_id, order.reference, payment});
    if (!code.empty()) {
      refused_.insert(order.reference);
      continue;
    }
    process_.settings().bank->execute(order.reference, order.amount, order.creditor_bank);
    if (!world_.chance().per_mille(200)) continue;
    returned_.insert(order.reference);
    answer(payment_return("return", payment, "AC04"));
  }
  answer(status_report("receipt", file, "ACTC", ""));
  answer(status_report("verdicts", file, "", "", lines));
}

void SimFileBank::stage(const std::string& name, const std::string&) {
  may_fail();
  staged_.insert(name);
}

void SimFileBank::publish(const std::string& name, const std::string& bytes) {
  may_fail();
  if (rules_.atomic_rename) staged_.erase(name);
  pay(bytes);
  may_fail();
  staged_.erase(name);
}

FileTransport::Trace SimFileBank::trace_of(const std::string& name, std::uint64_t) {
  may_fail();
  return staged_.contains(name) ? Trace::staged : Trace::none;
}

std::vector<RemoteFile> SimFileBank::list() {
  may_fail();
  std::vector<RemoteFile> files;
  files.reserve(inbox_.size());
  for (const auto& [name, bytes] : inbox_)
    files.push_back({.name = name, .size = bytes.size(), .whole = true});
  return files;
}

std::string SimFileBank::fetch(const RemoteFile& file) {
  may_fail();
  return inbox_.at(file.name);
}

void SimFileBank::put_away(const std::string& name, Shelf, const std::string&) {
  may_fail();
  inbox_.erase(name);
}

std::string SimFileBank::wrong_at_the_end() const {
  std::map<Uuid, std::int64_t> unaccounted;  // by payout
  for (const auto& [id, row] : books_.settlements) {
    const Settlement& s = row.settlement;
    if (!s.order.payout.id) continue;
    if (!s.order.parent)
      unaccounted[s.order.payout.id.uuid] +=
          (id.uuid == s.order.payout.id.uuid ? s.order.payout.amount : 0) - s.order.amount.minor;
    else if (const Settlement& before = books_.settlements.at(s.order.parent).settlement;
             before.status == Status::COMPLETED || before.decline == Decline::compliance)
      return s.reference + " must not have gone to the next bank";
    if (s.connector == bic_ && s.returned != (returned_.contains(s.reference) ? s.order.amount.minor : 0))
      return s.reference + " has another return than at its bank";
  }
  return std::ranges::all_of(unaccounted, [](const auto& one) { return one.second == 0; })
             ? ""
             : "slices do not add up to their payout";
}
}  // namespace settled::tests

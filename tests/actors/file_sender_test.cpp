// When a file sender writes a file. The simulation has the faults of the line and of the store.
#include "connectors/bank_files/file_sender.hpp"

#include "formats/payments/iso_format.hpp"
#include "tests/sim/memory_file_store.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;
using namespace settled::tests;

BOOST_AUTO_TEST_SUITE(file_sender_test)
namespace {
struct EmptyBank : FileTransport {
  void stage(const std::string&, const std::string&) override {}
  void publish(const std::string&, const std::string&) override { BOOST_ERROR("an unsigned file has left"); }
  Trace trace_of(const std::string&, std::uint64_t) override { return Trace::none; }
  std::vector<RemoteFile> list() override { return {}; }
  std::string fetch(const RemoteFile&) override { return {}; }
  void put_away(const std::string&, Shelf, const std::string&) override {}
};

struct AbsentBank final : EmptyBank {
  void stage(const std::string&, const std::string&) override { throw std::runtime_error("no line"); }
};

std::shared_ptr<FileChannel> channel_to(std::shared_ptr<FileTransport> bank, const Clock& clock) {
  return std::make_shared<FileChannel>(
      FileChannel{.connector = "dakar",
                  .queue = std::make_shared<FileQueue>(clock, clock),
                  .format = std::make_shared<IsoFormat>(
                      AccountHolder{"The House", "Dakar", "SN", "", "DAKRSNDA"}, IsoProfile{}),
                  .transport = std::move(bank)});
}

Settlement accepted_slice(Micros at) {
  Settlement s{.id = {make_uuid_v7(1, 1, 1)}, .reference = "ST0123456789ABCDEFGHJKMNPQRS"};
  s.status = Status::CONFIRMING;
  s.last_sent_at = s.accepted_at = at;
  s.order.flow = Flow::payout_slice;
  s.order.method = Method::LOCAL_ACH;
  s.order.amount = {100, *currency_from("XOF")};
  s.order.payer.id = {IdType::ACCOUNT_ID, "00110011"};
  s.order.payee = {.bank = "DAKRSNDA", .id = {IdType::ACCOUNT_ID, "00123456"}, .name = "Awa Diop"};
  return s;
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_payment_that_cannot_be_signed_waits_and_then_goes_to_the_next_bank) {
  Micros now = 1'795'175'000'000'000;
  const auto clock = [&] { return now; };
  const SettlementPtr payment(accepted_slice(now));
  MemoryBooks books;
  books.settlements[payment->id].settlement = payment;
  MemoryFiles kept;
  FileSender file_sender(std::make_unique<MemoryFileStore>(kept, books, [] {}),
                         {.clock = clock,
                          .steady = clock,
                          .ids = [] { return make_uuid_v7(2, 2, 2); },
                          .wake = [](const std::vector<FiledPayment>&) {}});
  const auto channel = channel_to(std::make_shared<EmptyBank>(), clock);
  channel->sign = [](const std::string&) -> std::string { throw SecurityError(verbatim("the HSM is away")); };
  const auto answer_after = [&](std::chrono::minutes time) {
    now += micros(time);
    file_sender.round(channel);
    RailAnswer answer;
    channel->queue->inquire(payment, [&](RailAnswer given) { answer = std::move(given); });
    return answer;
  };

  channel->queue->take(payment);
  BOOST_TEST(to_string(answer_after(std::chrono::minutes(59)).outcome) == "accepted");
  const RailAnswer last = answer_after(std::chrono::minutes(3));
  BOOST_REQUIRE(last.withdrawn);
  BOOST_TEST(last.try_elsewhere);
  BOOST_TEST(last.withdrawn->detail.in(Lang::en).ends_with("the HSM is away"));
}

BOOST_AUTO_TEST_CASE(a_full_file_waits_until_the_ledger_has_accepted_its_last_payment) {
  const Micros now = 1'795'175'000'000'000;
  const auto clock = [&] { return now; };
  Settlement last = accepted_slice(now);
  last.id = {make_uuid_v7(1, 1, 2)};
  last.reference.back() = 'T';
  Settlement unaccepted = last;
  unaccepted.accepted_at = 0;
  MemoryBooks books;
  MemoryFiles kept;
  FileSender file_sender(std::make_unique<MemoryFileStore>(kept, books, [] {}),
                         {.clock = clock, .steady = clock, .ids = [] { return make_uuid_v7(2, 2, 2); }});
  const auto channel = channel_to(std::make_shared<AbsentBank>(), clock);
  channel->rules.gathering.payments_max = 2;
  for (const SettlementPtr& one : {SettlementPtr(accepted_slice(now)), SettlementPtr(unaccepted)}) {
    books.settlements[one->id].settlement = one;
    channel->queue->take(one);
  }

  file_sender.round(channel);
  BOOST_TEST(kept.files.empty());
  books.settlements[last.id].settlement = SettlementPtr(last);
  file_sender.round(channel);
  BOOST_REQUIRE(kept.files.size() == 1U);
  BOOST_TEST(kept.files.begin()->second.payments == 2);
}

BOOST_AUTO_TEST_SUITE_END()

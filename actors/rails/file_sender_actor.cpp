#include "actors/rails/file_sender_actor.hpp"

#include "text/catalogue/banks/bank_files.hpp"
#include "text/json/json_text.hpp"

#include <caf/all.hpp>

namespace settled {

struct FileSenderRound {};

namespace {

/// The other actors, as a file sender asks them. Each function blocks, and throws without an answer.
class FileSenderCalls {
 public:
  FileSenderCalls(caf::actor_system& system, FileSenderSettings settings)
      : system_(system), settings_(std::move(settings)) {}

  void wake(const std::vector<FiledPayment>& payments) const {
    WatchEnded news;
    news.settlements.reserve(payments.size());
    for (const FiledPayment& one : payments) news.settlements.push_back(one.settlement);
    caf::anon_send(settings_.intake, std::move(news));
  }

  std::vector<Text> tell_facts(std::span<const ToldFacts> told) const {
    constexpr std::size_t portion = 100;  // in one commit, which payments wait for
    std::vector<Text> left_out;
    for (std::size_t at = 0; at < told.size(); at += portion) {
      const auto some = told.subspan(at, std::min(portion, told.size() - at));
      for (const auto& part :
           ask<ActionAnswered>(settings_.intake, TellFacts{{some.begin(), some.end()}}).parts)
        if (part.refusal.code != Errc::ok) left_out.push_back(part.refusal.detail);
    }
    return left_out;
  }

  Result<NettingRun> tell_run(const InstructionWord& word) const {
    auto found = ask<RunFound>(settings_.ledger, FollowNettingRun{.word = word});
    if (found.refusal.code != Errc::ok) return std::move(found.refusal);
    return std::move(found.run);
  }

  void compare_again(AccountId account) const {
    caf::anon_send(settings_.reconciler, Reconcile{.account = account});
  }

  Result<Uuid> import_statement(const FileChannel& from, const std::string& name, const std::string& bytes,
                                bool is_evidence) const {
    auto done = ask<StatementImported>(settings_.reconciler,
                                       ImportStatement{.content = FileBytes(bytes),
                                                       .file_name = name,
                                                       .of_bank = from.bank,
                                                       .fetched_from = is_evidence ? from.connector : ""});
    if (done.refusal.code == Errc::peer_unavailable)
      throw std::runtime_error(done.refusal.detail.in(Lang::en));
    if (done.refusal.code != Errc::ok) return std::move(done.refusal);
    if (done.file.errors > 0)
      return Refusal{Errc::file_refused, "", say_bank_file("statement_has_errors", done.file.id.text())};
    return done.file.id.uuid;
  }

  void announce(const FileChannel& from, const BankFile& file, const std::vector<Text>& faults) const {
    constexpr std::size_t breaks_max = 200;
    NoteEvent note{.kind = "bank_file." + std::string(to_string(file.state)),
                   .payload = JsonObject{}
                                  .text("file", file.id.text())
                                  .text("connector", file.connector)
                                  .text("format", file.format)
                                  .text("sha256", file.sha256)
                                  .done()};
    const auto start = file.name + (!file.incoming                         ? ", a recall, was given up: "
                                    : file.state == FileState::quarantined ? " is in quarantine: "
                                                                           : " was read, but for one line: ");
    std::vector<std::string> breaks;
    for (const Text& fault : std::span(faults).first(std::min(faults.size(), breaks_max)))
      breaks.push_back(start + fault.in(Lang::en));
    if (faults.size() > breaks_max)
      breaks.push_back(file.name + " has " + std::to_string(faults.size() - breaks_max) +
                       " more such lines.");
    if (!breaks.empty()) note.faulty_file = {file.id, file.connector, from.bank, std::move(breaks)};
    ask<EventNoted>(settings_.ledger, std::move(note));
  }

 private:
  template <class Answer>
  Answer ask(const auto& whom, auto question) const {
    std::optional<Answer> answer;
    std::string failure;
    const caf::scoped_actor self(system_);
    self->request(whom, std::chrono::minutes(2), std::move(question))
        .receive([&](Answer& given) { answer = std::move(given); },
                 [&](const caf::error& why) { failure = system_.render(why); });
    if (!answer) throw std::runtime_error(failure);
    return std::move(*answer);
  }

  caf::actor_system& system_;
  const FileSenderSettings settings_;
};

caf::behavior file_sender_actor(caf::event_based_actor* self, const FileSenderSettings& settings) {
  auto links = links_of_file_sender(self->system(), settings);
  self->send(self, FileSenderRound{});
  return {[self, channel = settings.channel,
           file_sender = std::make_shared<FileSender>(settings.open_store(), std::move(links))](
              const FileSenderRound&) {
    self->delayed_send(self, std::chrono::milliseconds(50), FileSenderRound{});
    if (const auto now = channel()) file_sender->round(now);
  }};
}

}  // namespace

FileSenderLinks links_of_file_sender(caf::actor_system& system, const FileSenderSettings& settings) {
  const auto calls = std::make_shared<FileSenderCalls>(system, settings);
  FileSenderLinks links = settings.links;
  links.wake = std::bind_front(&FileSenderCalls::wake, calls);
  links.tell_facts = std::bind_front(&FileSenderCalls::tell_facts, calls);
  links.compare_again = std::bind_front(&FileSenderCalls::compare_again, calls);
  links.import_statement = std::bind_front(&FileSenderCalls::import_statement, calls);
  links.tell_run = std::bind_front(&FileSenderCalls::tell_run, calls);
  links.announce = std::bind_front(&FileSenderCalls::announce, calls);
  return links;
}

caf::actor spawn_file_sender(caf::actor_system& system, const FileSenderSettings& settings) {
  return system.spawn<caf::detached>(file_sender_actor, settings);
}
}  // namespace settled

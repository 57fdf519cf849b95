// A payment to an IBAN must name the participant that keeps the account. The IBAN has only its bank's code.
#include "connectors/pi_spi/participant.hpp"

#include <mutex>

namespace settled::pi_spi {

/// The list of participants. All payments that need it wait for one reading.
class Directory : public std::enable_shared_from_this<Directory> {
 public:
  void find(const ParticipantPtr& at, const std::string& bank, ParticipantFound found) {
    std::unique_lock lock(mutex_);
    if (BootClock::now() < valid_until_) {
      const auto code = code_of(bank);
      lock.unlock();
      return found(code, {});
    }
    waiting_.emplace_back(bank, std::move(found));
    if (waiting_.size() > 1) return;
    lock.unlock();
    read_on(at, std::make_shared<Reading>());
  }

 private:
  using Codes = std::map<std::string, std::set<std::string>>;  // of participants, by their bank's code
  struct Reading {
    Pages pages{"/participants", "", "codeMembre"};
    Codes codes;
  };

  /// Empty unless exactly one participant has this bank's code.
  std::string code_of(const std::string& bank) const {
    const auto found = codes_.find(bank);
    return found != codes_.end() && found->second.size() == 1 ? *found->second.begin() : "";
  }

  static void take(const OperatorAnswer& row, Codes& codes) {
    constexpr std::size_t country_size = 2;
    const auto member = row.at("codeMembre"), bank = row.at("codeBanque");
    const auto country = member.substr(0, country_size);
    if (!bank.empty() && row.at("statut") != "DLTD")
      codes[bank.starts_with(country) ? bank : country + bank].insert(member);
  }

  void read_on(const ParticipantPtr& at, const std::shared_ptr<Reading>& reading) {
    at->client.perform(at->json_request("GET", reading->pages.path()),
                       [self = shared_from_this(), at, reading](const HttpResponse& response) {
                         try {
                           for (const OperatorAnswer& row : reading->pages.take(response))
                             take(row, reading->codes);
                         } catch (const std::runtime_error& failure) {
                           return self->end(std::nullopt, not_read(response, failure.what()));
                         }
                         if (reading->pages.has_ended()) return self->end(std::move(reading->codes), {});
                         self->read_on(at, reading);
                       });
  }

  static RailAnswer not_read(const HttpResponse& response, const std::string& why) {
    RailAnswer answer = operator_says(
        Outcome::not_sent, "no_participants",
        "the list of participants cannot be read (" + why + "). The setting participants can replace it");
    if (response.kind != HttpResponse::Kind::answered) answer.reached = Reached::nowhere;
    return answer;
  }

  void end(std::optional<Codes> read, const RailAnswer& failure) {
    std::vector<std::pair<std::optional<std::string>, ParticipantFound>> answers;
    {
      const std::lock_guard lock(mutex_);
      if (read) {
        codes_ = std::move(*read);
        valid_until_ = BootClock::now() + std::chrono::hours(1);
      }
      for (auto& [bank, found] : std::exchange(waiting_, {}))
        answers.emplace_back(read ? std::optional(code_of(bank)) : std::nullopt, std::move(found));
    }
    for (const auto& [code, found] : answers) found(code, failure);
  }

  std::mutex mutex_;
  Codes codes_;
  BootClock::time_point valid_until_;
  std::vector<std::pair<std::string, ParticipantFound>> waiting_;
};

std::shared_ptr<Directory> new_directory() { return std::make_shared<Directory>(); }

void find_participant(const ParticipantPtr& at, const std::string& iban, ParticipantFound found) {
  // In the UEMOA, the bank's code follows the check digits: SN08 SN010 …
  constexpr std::size_t bank_at = 4, bank_size = 5;
  const auto bank = iban.substr(std::min(bank_at, iban.size()), bank_size);
  for (const std::string& one : at->settings.participants)
    if (one.starts_with(bank + '=')) return found(one.substr(bank.size() + 1), {});
  at->directory->find(at, bank, std::move(found));
}

}  // namespace settled::pi_spi

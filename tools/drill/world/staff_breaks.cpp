// Breaks and suggested matches. The staff takes what settled proposes.
#include "tools/drill/plan.hpp"
#include "tools/drill/world/staff.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::drill::world {
namespace {
/// Of a booking such as "250 000 XOF: debit suspense, credit treasury …". 0: it writes nothing off.
std::int64_t written_off_by(std::string booking) {
  const auto end = booking.find("XOF: debit suspense, credit ");
  if (end == booking.npos || booking.find("credit vostro") != booking.npos) return 0;
  booking.erase(end);
  std::erase_if(booking, [](char c) { return c < '0' || c > '9'; });
  return std::stoll(booking);
}

bool has_unnamed_credit(const Transfer& transfer) {
  return std::ranges::count(transfer.fate.returns, sandbox::ComingBack::Line::unnamed,
                            &sandbox::ComingBack::line) > 0;
}
}  // namespace

void Staff::close(const json& open, Obligation* obligation) {
  const auto kind = text_in(open, "kind");
  const auto closed = house_.close_break(text_in(open, "id"), "");
  const auto written_off = closed.done ? written_off_by(closed.words) : 0;
  const auto words = fmt::format("two people take the proposal of a break {} of {} ({}); {}", kind,
                                 text_in(open, "amount"), text_in(open, "detail"), closed.words);
  if (!obligation) {
    if (written_off != 0) scene_.findings.push_back("no obligation explains a write-off: " + words);
    return;
  }
  scene_.note(*obligation, words);
  if (written_off != 0) obligation->write_offs.push_back(written_off);
  // In development one person closes a late_success, and the answer shows no booking.
  if (written_off == 0 && !(closed.done && kind == "late_success")) return;
  for (const Attempt& one : scene_.tries_of(*obligation))
    if (one.id == text_in(open, "settlement")) obligation->written_off.insert(one.reference);
}

void Staff::charge_payer(const json& debt, Obligation& obligation) {
  const auto detail = text_in(debt, "detail");
  const auto name = detail.find("brk_");
  // Otherwise it asks to resolve the payment as executed, which the staff does when it follows the books.
  if (name == detail.npos) return;
  const auto closed =
      house_.close_break(detail.substr(name, detail.find(' ', name) - name), obligation.payer);
  scene_.note(obligation, fmt::format("two people follow a break payer_owes ({}); {}", detail, closed.words));
}

bool Staff::work_on_breaks() {
  bool busy = false;
  for (const json& open : scene_.open_breaks(house_)) {
    const auto kind = text_in(open, "kind");
    Obligation* obligation = scene_.subject_of(open);
    const bool is_loss = kind == "paid_twice" || kind == "late_success";
    // It may also propose to take money back from a payer.
    if (is_loss && obligation && !obligation->writes_off && text_in(open, "book_to_account").empty())
      continue;
    busy = true;
    if (!gets_to_it(2)) continue;
    if (kind == "payer_owes" && obligation)
      charge_payer(open, *obligation);
    else
      close(open, obligation);
  }
  return busy;
}

bool Staff::accept_matches() {
  bool busy = false;
  for (const Scene::Branch& branch : scene_.branches) {
    if (std::ranges::none_of(branch.bank->log(), has_unnamed_credit) || !gets_to_it(3)) continue;
    for (const std::string& account : branch.accounts)
      for (const json& match : house_.list("/matches?state=suggested&account=" + account)) {
        const auto reply = house_.post("/matches/" + match.at("id").dump() + "/accept");
        // It may have been the rival of one that was accepted.
        if (!accepted(reply) && reply.status != 404 && reply.status != 409)
          throw Broken("a suggested match was " + answer_in_words(reply));
        busy = true;
      }
  }
  return busy;
}

}  // namespace settled::drill::world

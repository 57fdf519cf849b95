#include "actors/work/approval_desk.hpp"

#include "actors/blocking_asker.hpp"
#include "actors/work/work_queue.hpp"
#include "connectors/connector_words.hpp"
#include "domain/rails/connector_record.hpp"
#include "domain/records/words.hpp"
#include "domain/work/approval_id.hpp"
#include "text/catalogue/house/work.hpp"

namespace settled {
namespace {
class ApprovalReading {
 public:
  ApprovalReading(caf::actor_system& system, const ApprovalSources& sources)
      : asker_(system), sources_(sources) {}

  /// Throws if a source does not answer.
  WorkFound read(const ReadApprovals& question) {
    WorkFound found = asker_.ask<WorkFound>(sources_.reader, question);
    if (!question.participant.empty())
      for (WorkItem& item : own_approvals_of(question.participant, sources_.ledger, asker_).items)
        if (std::ranges::count(question.ids, item.id) > 0) found.items.push_back(std::move(item));
    for (WorkItem& item : found.items)
      if (question.with_words && item.request.state == ActionState::pending && item.request.words.empty())
        item.request.words = words_of(ApprovalId::from(item.id).value()).sentences;
    add_releases(found.items);
    return found;
  }

 private:
  InWords words_of(const ApprovalId& id) {
    if (id.action) return asker_.ask<InWords>(sources_.statements, DescribeAction{id.action});
    const auto records = sources_.records();
    const Record* proposal = records->proposed(id.kind, id.name);
    if (!proposal) return {};  // It was decided just now, so its digest approves nothing.
    if (is_of_compliance(id.kind))
      return asker_.ask<InWords>(sources_.ledger, DescribeForCompliance{*proposal});
    if (id.kind == connector_record_type.name && !proposal->removed()) return connector_in_words(*proposal);
    if (is_about_the_books(*proposal))
      return asker_.ask<InWords>(sources_.statements, DescribeProposal{*proposal});
    return setting_in_words(*proposal, *records);
  }

  /// The payments become a part of what is signed, so an approval releases none that its approver has not
  /// seen.
  void add_releases(std::vector<WorkItem>& items) {
    std::map<std::string, WorkItem*> clearings;
    ReadStoppedPayments question;
    for (WorkItem& item : items)
      if (item.request.batch == WorkKind::match && item.request.state == ActionState::pending)
        clearings[question.matches.emplace_back(ApprovalId::from(item.id).value().name)] = &item;
    if (clearings.empty()) return;
    for (const auto& [match, payments] : asker_.ask<StoppedPayments>(sources_.ledger, question).by_match) {
      WorkItem& item = *clearings.at(match);
      for (const auto& [id, amount, payer, payee] : payments) {
        const auto sum = format_for_people(amount.minor, amount.currency);
        item.sums.add({amount.currency, amount.minor, 1});
        item.request.releases.push_back(id);
        item.request.shown += "\nrelease " + id.text() + ", " + sum;
        item.request.words.push_back(
            say_work("work_also_releases", id.text(), sum, say_work("work_payment", payer, payee)));
      }
      item.request.digest = sources_.digest(item.request.shown);
    }
  }

  BlockingAsker asker_;
  const ApprovalSources& sources_;
};
}  // namespace

ApprovalDeskActor::behavior_type approval_desk(ApprovalDeskActor::pointer self,
                                               const ApprovalSources& sources) {
  return {[=](const ReadApprovals& question) -> caf::result<WorkFound> {
    try {
      return ApprovalReading(self->system(), sources).read(question);
    } catch (const std::runtime_error& e) {
      return caf::make_error(caf::sec::request_receiver_down, std::string(e.what()));
    }
  }};
}

}  // namespace settled

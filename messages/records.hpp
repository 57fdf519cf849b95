// Messages about records: settings that people change while the program runs (domain/records/record.hpp). The
// API sends them to ledger/commit/ledger_writer.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/access/theft.hpp"
#include "domain/hub/hub_settlement.hpp"
#include "domain/records/record.hpp"

#include <string>
#include <vector>

namespace settled {

/// Asks for all versions of a kind of record, or of one record. Answered with RecordsFound.
struct ReadRecords {
  std::string kind;  // empty: of all kinds, the records that wait for a second person
  std::string name;  // empty: all of this kind
};

/// Changes or removes a record. If money depends on its kind, the answer is a proposal. A new proposal
/// replaces an open one. Answered with RecordsFound: the record's history after the change. Refusals:
/// not_found, forbidden, and those of the type.
struct ChangeRecord {
  Caller caller;
  std::string kind, name;
  std::string value;      // a JSON object; empty: remove the record
  Micros valid_from = 0;  // 0: at once
  std::string reason;
  std::optional<int> based_on = {};  // the newest version that the client has seen; 0: it knows of none
  bool two_people = false;           // a proposal, also where one person would do
  /// For the removal of a client: the keys that stay valid although that client has seen them.
  std::vector<std::string> keep_keys = {};
};

/// A second person approves or rejects a proposal. `digest` is the digest of the text that this person has
/// read. Answered with RecordsFound: the record's history after the decision. Refusals: already_resolved,
/// forbidden, same_person, digest_mismatch, and those of the type.
struct DecideRecord {
  Caller caller;
  std::string kind, name;
  bool approve = true;
  Digest digest{};  // of the proposal; a rejection without it ends whichever waits
  std::string reason;
  Digest second_half{};  // to approve a key: SHA-256 of the half that this person gets
  Digest code{};         // to approve a passkey: SHA-256 of the code that its holder has read out
};

/// A person has registered a passkey with a link that the front has checked. Answered with RecordsFound: the
/// invitation's history, which ends with a proposal if an approver must enter the code. Refusals:
/// invitation_invalid, and those of a client's record. REQUIRES: there is such an invitation.
struct AcceptInvitation {
  std::string id;
  Passkey passkey;
  Digest code{};
};

/// A client of the house wants to send a notice to the hub in a participant's name. Answered with
/// RecordsFound: the history of the notice's record (domain/access/mandate.hpp). The notice may go on unless
/// that record waits for a second person. Refusal: forbidden.
struct RecordNotice {
  Caller caller;
  HubNotice notice;
};

/// Ends a key, and all keys, identities and proposals that it has made since then. Answered with KeyRevoked.
/// REQUIRES: there is such a key.
struct RevokeStolenKey {
  Caller caller;
  std::string key;
  Micros since = 0;  // 0: it was not stolen, and only keys are of interest
  bool only_list = false;
  std::vector<SettlementId> further_orders = {};  // that only the database knows as the thief's
};
struct KeyRevoked {
  MadeWithKey made = {};
  /// The open ones that the clients of these keys have ordered since then, and the further ones. They are
  /// recalled.
  std::vector<SettlementId> waiting_orders = {};
  std::vector<SettlementId> still_open = {};  // of these. Only the intake can end what holds money
  std::vector<ActionId> actions = {};         // that they have asked for. These end
};

struct RecordsFound {
  Records records;
  std::vector<Refusal> refusals;  // empty: the request was carried out
};

}  // namespace settled

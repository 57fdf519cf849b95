// An invitation is how a person gets a passkey. Its record has up to three versions:
//
//   1. An admin invites the person, and gets a link. The link gives no right.
//   2. The person opens the link and registers a passkey. That is a proposal in the admin's name.
//   3. An approver enters the code that the person reads out. The same commit stores the passkey as a key,
//      and creates the person's client if it is new.
//
// The admin has seen the link, and could have used it. Only the code shows the approver who holds the
// passkey.
#pragma once
#include "domain/access/access_key.hpp"

namespace settled {

enum class InvitationState : std::uint8_t {
  open,
  waiting,  // for the approver
  accepted,
  cancelled,  // or rejected
  outdated,   // Its inviter has lost the right or the key, or its person was added or removed meanwhile.
};

struct Invitation {
  static constexpr Micros lasts = 3 * one_day;
  static constexpr int wrong_codes_max = 5;

  std::string id = {};  // the beginning of the link's token, and later the id of the passkey
  std::string client = {}, participant = {};
  std::string new_client = {};  // the value of the client's record; empty if the person exists
  Digest digest{};              // SHA-256 of the token, which is stored nowhere
  // For the key: see AccessKey.
  std::string made_with = {}, made_alone_by = {};
  bool test = false;
  // From its second version on.
  std::optional<Passkey> passkey = {};
  Digest code{};  // SHA-256 of the code

  // These follow from its versions.
  InvitationState state = InvitationState::open;
  std::string invited_by = {};
  Micros invited_at = 0;

  Micros expires_at() const { return invited_at + lasts; }
  /// Returns true if it waits for its person or for the approver.
  bool is_pending(Micros now) const {
    return state == InvitationState::waiting || (state == InvitationState::open && now < expires_at());
  }
};

extern const RecordType invitation_type;
std::string value_of(const Invitation& invitation);
/// Reads a value alone, so the result lacks what follows from the versions.
Invitation invitation_in(std::string id, const JsonValue& value);
/// Returns nothing if there never was such an invitation.
std::optional<Invitation> invitation_from(const Records& records, std::string_view id);

/// Returns why no passkey can be registered with this invitation now. Refusal: invitation_invalid.
std::optional<Refusal> cannot_accept(const Invitation& invitation, Micros now);
/// Returns false only if a participant without dual approval has invited one of its own people.
bool needs_approver(const Invitation& invitation, const Records& records, Micros now);
/// REQUIRES: its passkey is registered.
AccessKey key_of(const Invitation& invitation);

/// Returns an id for a new client or participant: "Aïssatou N'Diaye" gives "aissatou-ndiaye".
Result<std::string> id_for_name(std::string_view name);

}  // namespace settled

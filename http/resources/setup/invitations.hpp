// What the two requests that invite a person share: that for a person, and that for a new merchant.
#pragma once
#include "domain/access/invitation.hpp"
#include "http/call.hpp"

namespace settled {

struct InvitedPerson {
  std::string name, email, language;
  std::string id;  // It is made of the name.
};
InvitedPerson invited_person_rows(Body& in, bool required);

struct NewInvitation {
  Invitation invitation;
  std::string token;
};
/// Returns an invitation of the caller for a new person with this role.
NewInvitation invitation_for(const Call& call, const InvitedPerson& person, const std::string& participant,
                             const std::string& role);
/// Only the answer to its creation has the link.
void link_rows(Shape out, const std::string& token);

}  // namespace settled

#include "security/signing/nss.hpp"
#include "text/catalogue/secrets.hpp"

#include <algorithm>
#include <secmod.h>

namespace settled {
NssSlot Pkcs11Token::find_slot() const {
  if (settings_.module.empty()) throw SecurityError(say_secret("no_hsm"));
  OpensslOwner<SECMODModule, SECMOD_DestroyModule> module(SECMOD_FindModule("hsm"));
  auto words = "name=hsm library=\"" + settings_.module + '"';
  if (!module) module.reset(SECMOD_LoadUserModule(words.data(), nullptr, PR_FALSE));
  if (!module || !module->loaded) throw SecurityError(say_secret("hsm_not_loaded", settings_.module));
  for (int n = 0; n < module->slotCount; ++n)
    if (PK11SlotInfo* slot = module->slots[n];
        PK11_IsPresent(slot) && settings_.token == PK11_GetTokenName(slot))
      return NssSlot(PK11_ReferenceSlot(slot));
  // A module lists its tokens when it is loaded. So the next try loads it again.
  SECMOD_UnloadUserModule(module.get());
  throw SecurityError(say_secret("hsm_no_token", settings_.token));
}

void Pkcs11Token::log_in(PK11SlotInfo* slot) {
  if (PK11_IsLoggedIn(slot, nullptr)) return;
  const Secret pin = settings_.pin.latest();
  const auto try_pin = [&] {
    const SECStatus result = PK11_CheckUserPassword(slot, pin.reveal().c_str());
    if (result == SECSuccess) return true;
    if (result != SECWouldBlock) signing_failed();  // the token has not judged the PIN
    refused_pins_.push_back(pin.reveal());
    return false;
  };
  if (std::ranges::count(refused_pins_, pin.reveal()) == 0 &&
      (guard_ ? guard_(pin.reveal(), try_pin) : try_pin()))
    return;
  throw SecurityError(say_secret("hsm_wrong_pin", settings_.token));
}

NssKey Pkcs11Token::key(const std::string& label) {
  const std::lock_guard lock(mutex_);
  const auto slot = find_slot();
  log_in(slot.get());
  auto wanted = label;
  const OpensslOwner<SECKEYPrivateKeyList, SECKEY_DestroyPrivateKeyList> found(
      PK11_ListPrivKeysInSlot(slot.get(), wanted.data(), nullptr));
  if (!found || PR_CLIST_IS_EMPTY(&found->list) || found->list.next != found->list.prev)
    throw SecurityError(say_secret("hsm_no_key", settings_.token, label));
  return {SECKEY_CopyPrivateKey(PRIVKEY_LIST_HEAD(found.get())->key), SECKEY_DestroyPrivateKey};
}
}  // namespace settled

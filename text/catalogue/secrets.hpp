// Texts about secrets, keys, certificates and signatures. text/catalogue/general.hpp says how one is written.
#pragma once
#include "text/say.hpp"

namespace settled {

inline constexpr auto secret_catalogue = std::to_array<Phrase>({
    // Where secrets are.
    {"secret_file_unread", "the file {file} is missing, empty or not readable. Check its path and its mode",
     "le fichier {file} est absent, vide ou illisible. Vérifiez son chemin et ses droits"},
    {"no_vault", "no Vault is configured. Set vault.address",
     "aucun Vault n'est configuré. Renseignez vault.address"},
    {"secret_name_form",
     "this is not the name of a secret. Write vault:PATH#KEY, such as vault:bank/dakar#hmac",
     "ce n'est pas le nom d'un secret. Écrivez vault:CHEMIN#CLÉ, par exemple vault:bank/dakar#hmac"},
    {"no_local_secret", "the local store has no secret {name}. Add it: settlectl secret put {name}",
     "le coffre local n'a pas de secret {name}. Ajoutez-le : settlectl secret put {name}"},
    {"local_store_unwritten", "{file} cannot be written. Check the folder and its owner",
     "{file} ne peut pas être écrit. Vérifiez le dossier et son propriétaire"},
    {"secret_stored", "Stored. Name it as vault:{name}", "Enregistré. Nommez-le vault:{name}"},
    {"secret_on_stdin", "The secret is empty. Give it on standard input: settlectl secret put {name} < FILE",
     "Le secret est vide. Donnez-le sur l'entrée standard : settlectl secret put {name} < FICHIER"},
    {"local_store_unused",
     "The local store is for development without Vault. Put the secret into Vault or a file.",
     "Le coffre local sert au développement sans Vault. Mettez le secret dans Vault ou dans un fichier."},
    {"vault_without_tls",
     "vault.address does not begin with https://. Plain HTTP is for an agent on this machine",
     "vault.address ne commence pas par https://. HTTP en clair est réservé à un agent sur cette machine"},
    {"vault_away", "Vault does not serve us: {cause}. Check that it runs and is unsealed",
     "Vault ne nous sert pas : {cause}. Vérifiez qu'il tourne et qu'il est descellé"},
    {"vault_login_refused", "Vault has refused our login: {cause}. Check vault.auth and its credentials",
     "Vault a refusé notre connexion : {cause}. Vérifiez vault.auth et ses identifiants"},
    {"vault_refuses", "Vault refuses {path}: {cause}. Check the path and our policy",
     "Vault refuse {path} : {cause}. Vérifiez le chemin et notre politique"},
    {"vault_has_nothing", "Vault has nothing at {path}, or it was deleted. Check the path",
     "Vault n'a rien à {path}, ou le secret a été supprimé. Vérifiez le chemin"},
    {"vault_other_keys", "the secret {path} has the keys {keys}. Name one that has a value: vault:{path}#KEY",
     "le secret {path} a les clés {keys}. Nommez-en une qui a une valeur : vault:{path}#CLÉ"},
    {"vault_answer_unread", "the answer about {path} is not Vault's. Check vault.address",
     "la réponse sur {path} n'est pas celle de Vault. Vérifiez vault.address"},
    {"not_decrypted",
     "the encrypted bytes were changed, or belong to another key. Restore them from a backup",
     "les octets chiffrés ont été modifiés, ou relèvent d'une autre clé. Restaurez-les d'une sauvegarde"},
});

/// say_secret("id", values…)
inline constexpr Says<secret_catalogue> say_secret{};
}  // namespace settled

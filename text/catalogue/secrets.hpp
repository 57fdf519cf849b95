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
    {"no_local_secret", "the local store has no secret {name}. Add it: settlectl connector secret set {name}",
     "le coffre local n'a pas de secret {name}. Ajoutez-le : settlectl connector secret set {name}"},
    {"local_store_unwritten", "{file} cannot be written. Check the folder and its owner",
     "{file} ne peut pas être écrit. Vérifiez le dossier et son propriétaire"},
    {"secret_stored", "Stored. Name it as vault:{name}", "Enregistré. Nommez-le vault:{name}"},
    {"secret_on_stdin",
     "The secret is empty. Give it on standard input: settlectl connector secret set {name} < FILE",
     "Le secret est vide. Donnez-le sur l'entrée standard : settlectl connector secret set {name} < FICHIER"},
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

    // Certificates and keys.
    {"no_pem_certificate", "this is no certificate as PEM. Convert it: openssl x509 -inform der",
     "ce n'est pas un certificat PEM. Convertissez-le : openssl x509 -inform der"},
    {"no_pem_key", "this is no private key as PEM, or one with a passphrase. Convert it: openssl pkey",
     "ce n'est pas une clé privée PEM, ou elle a une phrase secrète. Convertissez-la : openssl pkey"},
    {"key_does_not_fit",
     "the key does not fit the certificate {subject}. Name the key that it was requested with",
     "la clé ne correspond pas au certificat {subject}. Nommez la clé avec laquelle il a été demandé"},
    {"certificate_has_ended", "the certificate {subject} has expired at {time}. Get a new one",
     "le certificat {subject} a expiré le {time}. Obtenez-en un nouveau"},
    {"certificate_begins_later",
     "the certificate {subject} is valid only from {time}. Wait, or check the clock",
     "le certificat {subject} ne vaut qu'à partir du {time}. Attendez, ou vérifiez l'horloge"},
    {"key_of_other_algorithm",
     "the key is none for {algorithm}, or is too short. Choose its algorithm; RSA needs 2048 bits",
     "la clé ne convient pas à {algorithm}, ou est trop courte. Choisissez son algorithme ; RSA exige 2048 "
     "bits"},
    {"software_key_refused", "a signing key outside the HSM is for development. Write hsm:LABEL",
     "une clé de signature hors du HSM sert au développement. Écrivez hsm:LIBELLÉ"},
    {"no_hsm", "no HSM is configured. Set hsm.module, hsm.token and hsm.pin",
     "aucun HSM n'est configuré. Renseignez hsm.module, hsm.token et hsm.pin"},
    {"hsm_not_loaded",
     "the PKCS#11 module {module} cannot be loaded. Check hsm.module, and the module's own configuration",
     "le module PKCS#11 {module} ne se charge pas. Vérifiez hsm.module, et la configuration du module"},
    {"hsm_no_token", "the HSM has no token {token}. Check hsm.token",
     "le HSM n'a pas de jeton {token}. Vérifiez hsm.token"},
    {"hsm_wrong_pin",
     "the HSM has refused the PIN of the token {token}. Further attempts can lock it: correct hsm.pin",
     "le HSM a refusé le PIN du jeton {token}. D'autres essais peuvent le bloquer : corrigez hsm.pin"},
    {"hsm_no_key", "the token {token} has no private key with the label {label}, or several. Check the label",
     "le jeton {token} n'a pas de clé privée de libellé {label}, ou en a plusieurs. Vérifiez le libellé"},
    {"not_signed", "the key has not signed: {cause}. Check the HSM",
     "la clé n'a pas signé : {cause}. Vérifiez le HSM"},

    // XML signatures.
    {"xml_not_signable",
     "this is no well-formed XML, or it has a DTD. Use the document as its author wrote it",
     "ce n'est pas du XML bien formé, ou il a une DTD. Utilisez le document tel que son auteur l'a écrit"},
    {"xml_signed_already", "the document has a signature already. Sign the original",
     "le document a déjà une signature. Signez l'original"},
    {"xml_unsigned", "the document has no signature. Ask for a signed one",
     "le document n'a pas de signature. Demandez-en un signé"},
    {"xml_wrapped",
     "the signature is wrapped, or covers only a part. Ask for one signature below the root, over the whole "
     "document",
     "la signature est enveloppée, ou ne couvre qu'une partie. Demandez une seule signature sous la racine, "
     "sur tout le document"},
    {"xml_signature_wrong",
     "the signature is wrong: the document was changed, or another key or a weaker algorithm has signed it. "
     "Check the certificate",
     "la signature est fausse : le document a été modifié, ou signé par une autre clé ou un algorithme plus "
     "faible. Vérifiez le certificat"},
    {"xml_signature_right", "The signature is right.", "La signature est correcte."},
});

/// say_secret("id", values…)
inline constexpr Says<secret_catalogue> say_secret{};
}  // namespace settled

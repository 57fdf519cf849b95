// Host-to-host channels: OpenPGP, ZIP, receipts, and what banks demand of a message.
#include "text/catalogue/banks/channels.hpp"

namespace settled {

constexpr decltype(channel_catalogue) channel_catalogue = std::to_array<Phrase>({
    {"head_carries", "carries", "porte"},
    {"cemac_length", "An account number of CEMAC has 23 digits, and {number} has {digits}.",
     "Un numéro de compte de la CEMAC a 23 chiffres, et {number} en a {digits}."},
    {"sepa_from_outside", "Our account at {bank} is outside SEPA.",
     "Notre compte chez {bank} est hors de la zone SEPA."},
    {"swift_with_address", "the method SWIFT, with the beneficiary's town and country",
     "la méthode SWIFT, avec la ville et le pays du bénéficiaire"},
    {"pgp_failed", "OpenPGP has failed: {why}.", "OpenPGP a échoué : {why}."},
    {"pgp_no_keys", "It is no OpenPGP key. Export it with gpg --armor.",
     "Ce n'est pas une clé OpenPGP. Exportez-la avec gpg --armor."},
    {"pgp_keys_unfit", "It needs a key that signs and one that encrypts, neither revoked.",
     "Il faut une clé qui signe et une qui chiffre, non révoquées."},
    {"pgp_key_has_ended", "The OpenPGP key has expired at {time}. Add its successor to this secret.",
     "La clé OpenPGP a expiré le {time}. Ajoutez la suivante à ce secret."},
    {"pgp_locked", "pgp_key has no secret key, or pgp_passphrase does not open it.",
     "pgp_key n'a pas de clé secrète, ou pgp_passphrase ne l'ouvre pas."},
    {"pgp_same_key", "pgp_bank_key has our own key. It must have only the bank's.",
     "pgp_bank_key contient notre propre clé. Seule celle de la banque doit y figurer."},
    {"pgp_none_valid", "Each key in {setting} has expired. Add its successor.",
     "Chaque clé de {setting} a expiré. Ajoutez la suivante."},
    {"pgp_not_encrypted",
     "It is not encrypted with OpenPGP. Ask the bank to encrypt it, or say in pgp_bank_files what the bank "
     "promises.",
     "Il n'est pas chiffré par OpenPGP. Demandez à la banque de le chiffrer, ou indiquez dans pgp_bank_files "
     "ce qu'elle promet."},
    {"pgp_unsigned",
     "It has no OpenPGP signature. Ask the bank to sign it, or say in pgp_bank_files what the bank promises.",
     "Il n'a pas de signature OpenPGP. Demandez à la banque de le signer, ou indiquez dans pgp_bank_files ce "
     "qu'elle promet."},
    {"pgp_signed_by_us", "It is signed by our own key, and not by the bank's.",
     "Il est signé par notre propre clé, et non par celle de la banque."},
    {"pgp_unknown_signer", "Its signer is not in pgp_bank_key. If the bank confirms a new key, add it.",
     "Son signataire n'est pas dans pgp_bank_key. Si la banque confirme une nouvelle clé, ajoutez-la."},
    {"pgp_signer_has_ended",
     "The bank's key that has signed it has expired or is revoked. Ask the bank for its new key.",
     "La clé de la banque qui l'a signé a expiré ou est révoquée. Demandez-lui sa nouvelle clé."},
    {"pgp_bad_signature",
     "Its signature does not fit its content, so it was changed after signing. Ask the bank to send it "
     "again.",
     "Sa signature ne correspond pas à son contenu : il a été modifié après la signature. Demandez à la "
     "banque de le renvoyer."},
    {"pgp_weak_signature",
     "It is signed with {hash}, which can be forged. Ask the bank to sign with SHA-256.",
     "Il est signé avec {hash}, qui peut être falsifié. Demandez à la banque de signer avec SHA-256."},
    {"pgp_signed_in_future",
     "Its signature is dated {time}, more than ten minutes ahead. Check our clock and the bank's, and move "
     "the file back to the inbox after that time.",
     "Sa signature est datée du {time}, avec plus de dix minutes d'avance. Vérifiez notre horloge et celle "
     "de la banque, puis remettez le fichier dans inbox après cette heure."},
    {"pgp_signature_has_ended", "Its signature has expired. Ask the bank to sign it again.",
     "Sa signature a expiré. Demandez à la banque de le signer à nouveau."},
    {"pgp_no_integrity",
     "It is encrypted without a check of its integrity (MDC). Ask the bank to switch that check on.",
     "Il est chiffré sans contrôle d'intégrité (MDC). Demandez à la banque d'activer ce contrôle."},
    {"pgp_key_with_sha1",
     "The key certifies itself with SHA-1, which can be forged. Ask its owner to certify it with SHA-256, or "
     "for a new key.",
     "La clé se certifie avec SHA-1, qui peut être falsifié. Demandez à son titulaire de la certifier avec "
     "SHA-256, ou une nouvelle clé."},
    {"pgp_unreadable",
     "It is damaged, encrypted for a key that is not in pgp_key, or hides its recipient as gpg -R does "
     "({why}).",
     "Il est abîmé, chiffré pour une clé absente de pgp_key, ou cache son destinataire comme gpg -R "
     "({why})."},
    {"pgp_not_set_up",
     "It is an OpenPGP message. Set pgp_key and pgp_bank_key, and move it back to the inbox.",
     "C'est un message OpenPGP. Réglez pgp_key et pgp_bank_key, puis remettez-le dans inbox."},
    {"unpacks_without_end", "It unpacks to more than {most} MB. Ask the bank for smaller files.",
     "Décompressé, il dépasse {most} Mo. Demandez à la banque des fichiers plus petits."},
    {"too_many_inside", "It has more than {most} files, or too many layers of ZIP and OpenPGP.",
     "Il a plus de {most} fichiers, ou trop de couches de ZIP et d'OpenPGP."},
    {"zip_unreadable",
     "The ZIP file is damaged, is empty, or has a password. Ask the bank for it again, without one.",
     "Le fichier ZIP est abîmé, vide, ou a un mot de passe. Redemandez-le à la banque, sans mot de passe."},
    {"negative_receipt",
     "The bank reports an error with a file: \"{words}\". No payment has changed because of this. Ask the "
     "bank what it has executed.",
     "La banque signale une erreur sur un fichier : « {words} ». Aucun paiement n'en est terminé. "
     "Demandez-lui ce qu'elle a exécuté."},
    {"unsigned_for_sibling",
     "It is about payments of {connector}, whose bank signs its files, and it is not signed.",
     "Il concerne des paiements de {connector}, dont la banque signe ses fichiers, et il n'est pas signé."},
    {"test_accounts",
     "A test file needs our account (--account) and a beneficiary's (--payee, --bank), as the bank has named "
     "them.",
     "Un fichier de test demande notre compte (--account) et celui d'un bénéficiaire (--payee, --bank), tels "
     "que la banque les a indiqués."},
    {"doubt_nak", "SWIFT has refused the message (NAK), which the bank may still repair",
     "SWIFT a refusé le message (NAK), que la banque peut encore corriger"},
    {"mt_not_read",
     "This MT message cannot be read automatically, so read it yourself. settled reads statements, MT900, "
     "and an ACK or NAK that quotes our message. If the bank signs its files, an MT900, ACK or NAK must be "
     "signed.",
     "Ce message MT ne peut pas être lu automatiquement : lisez-le vous-même. settled lit les relevés, le "
     "MT900, et un ACK ou un NAK qui cite notre message. Si la banque signe ses fichiers, un MT900, un ACK "
     "ou un NAK doit être signé."},
    {"pgp_several", "Something follows its OpenPGP message. Ask the bank for one message in each file.",
     "Quelque chose suit son message OpenPGP. Demandez à la banque un message par fichier."},
    {"zip_name_twice", "The ZIP file has two parts of one name. Ask the bank to name them apart.",
     "Le fichier ZIP a deux parties du même nom. Demandez à la banque de les distinguer."},
});

}  // namespace settled

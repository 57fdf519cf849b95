// Invitations, passkeys and new merchants.
export const peopleTexts = {
  record_invitation: ["Invitation", "Invitation"],
  record_new_merchant: ["New merchant", "Nouveau marchand"],
  topic_sign_in: ["Sign-in", "Connexion"],
  deed_refused: ["refused", "refus"],
  passkey_word: ["Passkey", "Clé d'accès"],
  passkey_use: ["Use a passkey", "Utiliser une clé d'accès"],
  passkey_approve: ["Approve with your passkey", "Approuver avec votre clé d'accès"],
  passkey_no_answer: [
    "Your device gave no passkey: it was cancelled, took too long, or has none for this site. Try again. If the browser has warned of this site's certificate, passkeys cannot work here.",
    "Votre appareil n'a fourni aucune clé d'accès : annulation, délai dépassé, ou aucune clé pour ce site. Réessayez. Si le navigateur a signalé le certificat de ce site, les clés d'accès ne peuvent pas y fonctionner.",
  ],
  passkeys_not_here: [
    "Passkeys do not work at this address. They need a host name, not an IP address, and HTTPS with a certificate that the browser trusts.",
    "Les clés d'accès ne fonctionnent pas à cette adresse. Il leur faut un nom d'hôte, et non une adresse IP, et HTTPS avec un certificat reconnu par le navigateur.",
  ],
  passkeys_title: ["Passkeys and invitations", "Clés d'accès et invitations"],
  passkeys_none: ["Nobody has a passkey yet.", "Personne n'a encore de clé d'accès."],
  passkey_since: ["Has a passkey since {at}", "A une clé d'accès depuis : {at}"],
  passkey_for: ["Passkey for {name}", "Clé d'accès pour {name}"],
  passkey_code: ["The code that this person reads out to you", "Le code que cette personne vous lit"],
  made_invitation: ["Invitation {id}", "Invitation {id}"],

  invite_person: ["Invite a person", "Inviter une personne"],
  invite_verb: ["Make the link", "Créer le lien"],
  invite_about: [
    "You get a link to send. With it, the person registers a passkey on their own phone or computer.",
    "Vous recevez un lien à transmettre. La personne s'en sert pour enregistrer une clé d'accès sur son téléphone ou son ordinateur.",
  ],
  team_counts_as_one: [
    "People whom one admin has invited without an approval count as one person, and cannot approve each other's payments. Before you set a daily limit, ask the institution to invite your approver.",
    "Les personnes qu'un administrateur a invitées sans approbation comptent pour une seule, et ne peuvent pas approuver les paiements les unes des autres. Avant de fixer une limite quotidienne, demandez à l'établissement d'inviter votre approbateur.",
  ],
  not_a_second_person: [
    "You cannot approve this. You count as one person with its requester, or your key is not a person's.",
    "Vous ne pouvez pas l'approuver. Vous comptez pour une seule personne avec son auteur, ou votre clé n'est pas celle d'une personne.",
  ],
  last_approver: [
    "Without this person, you have fewer than two admins or approvers. To add another one, you may then need the keys in the server's configuration. Invite a successor first, unless this person must lose access now.",
    "Sans cette personne, il vous reste moins de deux administrateurs ou approbateurs. Pour en ajouter un, il vous faudra peut-être les clés de la configuration du serveur. Invitez d'abord un successeur, sauf si cette personne doit perdre son accès tout de suite.",
  ],
  made_by: ["Made by", "Créé par"],
  made_passkey: ["Passkey {key} of {client}", "Clé d'accès {key} de {client}"],
  leaver_effect: [
    "Its keys and sessions end at once, and its open requests are withdrawn. Its history stays.",
    "Ses clés et ses sessions prennent fin aussitôt, et ses demandes en attente sont retirées. Son historique reste.",
  ],
  leaver_webhook: [
    "The webhook to {origin} pauses, and its events wait until it is resumed.",
    "Le webhook vers {origin} est mis en pause, et ses événements attendent sa reprise.",
  ],
  leaver_key_stays: ["{key} stays valid, because two people have made it.", "{key} reste valide, car deux personnes l'ont créée."],
  leaver_keys: [
    "{name} has made these keys alone, and could go on using them. Each one is revoked, unless you keep it.",
    "{name} a créé ces clés sans approbation, et pourrait continuer à s'en servir. Chacune est révoquée, sauf si vous la conservez.",
  ],
  leaver_keep: ["Keep: {key}", "Conserver : {key}"],
  leaver_own_key: [
    "One of these keys is yours. If you have signed in with it and do not keep it, you lose your access.",
    "L'une de ces clés est la vôtre. Si vous vous en servez pour vous connecter et ne la conservez pas, vous perdez votre accès.",
  ],
  leaver_list_loads: ["Wait for the list of keys and webhooks.", "Attendez la liste des clés et des webhooks."],
  new_role_effect: [
    "Open requests that the new role cannot make are withdrawn. Webhooks that it cannot change pause.",
    "Les demandes en attente que le nouveau rôle ne permet pas sont retirées. Les webhooks qu'il ne permet pas de modifier sont mis en pause.",
  ],
  invite_whom: ["Who is invited?", "Qui invitez-vous ?"],
  invite_new_person: ["A new person", "Une nouvelle personne"],
  invite_name: ["The person's name", "Nom de la personne"],
  invitation_link: ["The link of the invitation", "Le lien de l'invitation"],
  invitation_link_hint: [
    "Send it to the person now, because it is not shown again. It works once, within three days. If the person then sees a code, they read it out to an approver other than you.",
    "Envoyez-le maintenant à la personne, car il ne sera plus affiché. Il sert une fois, dans les trois jours. Si la personne voit ensuite un code, elle le lit à un approbateur autre que vous.",
  ],
  invitation_open: ["Invited. The link expires: {at}", "Invitation envoyée. Le lien expire : {at}"],
  invitation_waits: ["An approver must enter this person's code", "Un approbateur doit saisir le code de cette personne"],
  invitation_cancel: ["Cancel the invitation", "Annuler l'invitation"],
  invitation_cancel_effect: [
    "The link stops working, and a passkey that was registered with it gets no rights.",
    "Le lien cesse de fonctionner, et une clé d'accès enregistrée avec lui ne reçoit aucun droit.",
  ],

  invitation_title: ["Your invitation", "Votre invitation"],
  invitation_welcome: ["Welcome, {name}", "Bienvenue, {name}"],
  invitation_about: [
    "You will sign in with a passkey: your fingerprint, your face or the PIN of this device. There is no password. Do this on a device of your own.",
    "Vous vous connecterez avec une clé d'accès : votre empreinte, votre visage ou le code PIN de cet appareil. Il n'y a pas de mot de passe. Faites-le sur un appareil qui vous appartient.",
  ],
  invitation_register: ["Create my passkey", "Créer ma clé d'accès"],
  invitation_read_code: [
    "An approver will ask you for this code, by phone or face to face. Do not give it to the person who sent you the link. When the approver has entered it, you can sign in.",
    "Un approbateur vous demandera ce code, par téléphone ou en face à face. Ne le donnez pas à la personne qui vous a envoyé le lien. Quand l'approbateur l'aura saisi, vous pourrez vous connecter.",
  ],
  invitation_ready: ["Your passkey is ready.", "Votre clé d'accès est prête."],

  merchant_add: ["Add a merchant", "Ajouter un marchand"],
  merchant_add_about: [
    "One approval creates the merchant with all of this. Until then, nothing of it exists.",
    "Une seule approbation crée le marchand avec tout ce qui suit. D'ici là, rien n'existe.",
  ],
  merchant_name: ["The merchant's name", "Nom du marchand"],
  merchant_number: ["The phone number of its wallet", "Numéro de téléphone de son portefeuille"],
  merchant_price: ["What does it pay for each collection?", "Que paie-t-il pour chaque encaissement ?"],
  merchant_price_hint: ["If both are empty, your general price applies.", "Si les deux sont vides, votre tarif général s'applique."],
  merchant_bank_account: ["To which bank account is it paid?", "Sur quel compte bancaire est-il payé ?"],
  merchant_when_paid: ["When is it paid?", "Quand est-il payé ?"],
  merchant_delay_hint: [
    "With 1, today's sales are paid tomorrow. To try a first settlement today, enter 0.",
    "Avec 1, les ventes du jour sont payées demain. Pour essayer un premier reversement aujourd'hui, saisissez 0.",
  ],
  merchant_first_admin: ["Who is its first admin?", "Qui est son premier administrateur ?"],
  merchant_link_hint: [
    "Copy it now, because it is not shown again. Send it to the merchant's admin when the merchant is approved. From then on it works once, within three days.",
    "Copiez-le maintenant, car il ne sera plus affiché. Envoyez-le à l'administrateur du marchand une fois celui-ci approuvé. Il sert alors une fois, dans les trois jours.",
  ],
} as const;

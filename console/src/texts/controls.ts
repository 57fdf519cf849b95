// Second people, roles and stolen keys. text.ts says how a text is written.
export const controlTexts = {
  counterparty_at_bank: ["Counterparty", "Contrepartie"],
  text_of_bank: ["The bank's text", "Libellé de la banque"],
  record_hand_match: ["Match by hand", "Rapprochement manuel"],
  record_second_person: ["Daily limit without dual approval", "Limite quotidienne sans double validation"],
  role_payroll: ["Payroll", "Paie"],
  role_accounting: ["Accounting", "Comptabilité"],
  role_compliance: ["Compliance", "Conformité"],

  action_decide_confirm: ["Approved by its participant", "Approuvé par son participant"],
  view_team: ["Team", "Équipe"],
  about_team: [
    "Who acts in your name, and what waits for your approver.",
    "Qui agit en votre nom, et ce qui attend votre seconde personne.",
  ],
  team_payments: ["Payments that wait", "Paiements en attente"],
  team_members: ["People and systems", "Personnes et systèmes"],
  team_sum_none: ["Each person pays any sum alone.", "Chaque personne paie seule n'importe quelle somme."],
  team_sum: [
    "Above {sums} in a day, payments need dual approval.",
    "Au-delà de {sums} par jour, les paiements exigent une double validation.",
  ],
  team_sum_hint: ["Empty: no limit in this currency.", "Vide : pas de limite dans cette devise."],

  f_stolen_since: ["Stolen since", "Volée depuis"],
  f_stolen_hint: ["If in doubt, choose an earlier time.", "Dans le doute, choisissez un moment antérieur."],
  key_stolen: ["Stolen", "Volée"],
  theft_ends: ["This key ends, with its sessions and payment tokens.", "Cette clé prend fin, avec ses sessions et ses jetons de paiement."],
  theft_ends_too: ["So does what was made with it:", "Ce qui a été créé avec elle aussi :"],
  made_goes_on: ["This was made with it, and goes on:", "Ceci a été créé avec elle et continue :"],
  made_key: ["Key {key} of {client}", "Clé {key} de {client}"],
  made_webhook: ["Webhook to {origin}", "Webhook vers {origin}"],
  made_identity: ["Identity {name}", "Identité {name}"],
  made_proposal: ["Proposal {kind} {name}", "Proposition {kind} {name}"],
  made_action: ["Request {id}", "Demande {id}"],
  made_file: ["File {id}", "Fichier {id}"],
  theft_changes: [
    "These were changed or approved since then, and stay. Check them: {records}",
    "Ceci a été modifié ou approuvé depuis, et demeure. Vérifiez : {records}",
  ],
  theft_orders: ["These orders end, unless they have left:", "Ces ordres prennent fin, sauf s'ils sont déjà partis :"],
} as const;

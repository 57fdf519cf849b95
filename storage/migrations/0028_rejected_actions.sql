-- A request for a decision can be rejected, or withdrawn. approved_by and approved_at then say by whom and when.
alter table operator_actions
  drop constraint operator_actions_state_check,
  add constraint operator_actions_state_check check (state in ('pending','approved','superseded','rejected'));

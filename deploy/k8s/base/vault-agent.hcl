auto_auth {
  method "kubernetes" {
    config = { role = "settled", token_path = "/run/settled/login/token" }
  }
  sink "file" {
    config = { path = "/run/settled/vault/token" }
  }
}

template {
  contents             = "{{ with secret \"secret/data/settled\" }}{{ .Data.data.database_url }}{{ end }}"
  destination          = "/run/settled/vault/database_url"
  perms                = "0400"
  error_on_missing_key = true
}

template {
  contents             = "{{ with secret \"secret/data/settled\" }}{{ .Data.data.api_key }}{{ end }}"
  destination          = "/run/settled/vault/api_key"
  perms                = "0400"
  error_on_missing_key = true
}

template {
  contents             = "{{ with secret \"secret/data/settled\" }}{{ .Data.data.approver_key }}{{ end }}"
  destination          = "/run/settled/vault/approver_key"
  perms                = "0400"
  error_on_missing_key = true
}

template {
  contents             = "{{ with secret \"secret/data/settled\" }}{{ .Data.data.secret_key }}{{ end }}"
  destination          = "/run/settled/vault/secret_key"
  perms                = "0400"
  error_on_missing_key = true
}

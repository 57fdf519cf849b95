// Stands in for Vault in development: an encrypted file for each secret, in the data folder. Its key lies
// beside them. So it keeps secrets out of searches and dumps, but not from a person who can read the folder.
#pragma once
#include "security/secrets/secret_store.hpp"

#include <filesystem>

namespace settled {

class LocalStore final : public SecretStore {
 public:
  explicit LocalStore(const std::filesystem::path& data_dir) : folder_(data_dir / "local-secrets") {}

  void put(const SecretName& name, const std::string& value);
  SecretVersion read(const SecretName& name) override;
  std::string wrap(const std::string& key) override;
  std::string unwrap(const std::string& wrapped) override;

 private:
  std::filesystem::path file_of(const SecretName& name) const;

  const std::filesystem::path folder_;
};
}  // namespace settled

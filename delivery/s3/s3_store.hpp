// Keeps files in a bucket of S3 with object lock. The lock protects a version and not a name: another file
// can be put under the name. So a file is always read by its version.
#pragma once
#include "domain/archive_store.hpp"
#include "domain/reconciliation/statement_store.hpp"
#include "security/secret.hpp"

#include <chrono>

namespace settled {

struct S3Settings {
  std::string url;  // of the bucket, or of a folder in it
  std::string region;
  Secret access_key, secret_key;
  Secret session_token;  // of temporary credentials; may be empty
  std::string ca_file = {};
  std::chrono::days retain{2'557};
};

/// Any thread may use it.
std::shared_ptr<ObjectStore> make_s3_store(S3Settings settings);
/// It does not use `retain`.
std::shared_ptr<ArchiveStore> make_s3_archive(S3Settings settings);

}  // namespace settled

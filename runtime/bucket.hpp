// A bucket of the configuration, as its connector takes it.
#pragma once
#include "config/config.hpp"
#include "delivery/s3/s3_store.hpp"

namespace settled {

inline S3Settings s3_settings_of(const BucketConfig& c) {
  return {c.s3_url, c.s3_region, c.s3_access_key, c.s3_secret_key, c.s3_session_token, c.s3_ca_file};
}
}  // namespace settled

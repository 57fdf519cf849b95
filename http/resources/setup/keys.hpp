// What the routes about keys share.
#pragma once
#include "domain/access/access_key.hpp"
#include "http/call.hpp"
#include "http/json/shape.hpp"

namespace settled {

/// `itself` is the key, right after it was made.
void key_shape(Shape out, const AccessKey& key, Micros last_used, Micros now, const std::string& itself = {});

/// Makes the task that follows. `of_its_client` are all keys that the key's client ever had.
using WithKey = std::function<Task(const AccessKey& key, const std::vector<AccessKey>& of_its_client)>;
/// Finds a key that this client may change. `also_revoked`: it need not be valid any more.
Task with_key(const Client& asker, const std::string& id, const WithKey& next, bool also_revoked = false);

}  // namespace settled

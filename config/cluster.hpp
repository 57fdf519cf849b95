// What follows from the settings of a node of a cluster.
#pragma once
#include "config/config.hpp"

namespace settled {

std::vector<std::string> problems_of_cluster(const Config& config);

/// The parts of cluster.address. Port 0: it has none.
std::pair<std::string, std::uint16_t> host_and_port_of(const ClusterConfig& cluster);

bool needs_synchronous_standby(const Config& config);
/// Returns true if a database without a synchronous standby is worth an alert.
bool expects_standby(const Config& config);

/// A JSON object with a digest of each setting that decides about money or about who may move it. The paths
/// of files and the secrets of connectors are left out: they differ between machines, or rotate.
std::string digests_of_money_settings(const Config& config, const std::vector<ConnectorSchema>& types);
}  // namespace settled

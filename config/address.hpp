// The host in an address that a setting names, and how far away it is.
#pragma once
#include <string_view>

namespace settled {

/// The host of "http://host:port/path". Empty if there is none, or if the port is no number of a port.
std::string_view host_in(std::string_view url);
/// 127.0.0.1 and its like, ::1 with or without brackets, and localhost.
bool is_this_machine(std::string_view host);
/// This machine, or a container beside us: its name has no dot.
bool is_near(std::string_view host);

/// True for a link-local address and for the metadata service of a cloud, however the address is written. No
/// bank is there, but the keys of this machine may be.
bool is_link_local(std::string_view host);
/// True for those, and for all else that is not on the public internet: this machine, private networks, and
/// names without a domain.
bool is_private(std::string_view host);

/// True for an IP address, or a network such as "10.1.0.0/16".
bool is_network(std::string_view text);
/// An IPv4 address also counts in the form "::ffff:10.1.2.3".
bool is_in_network(std::string_view address, std::string_view network);

}  // namespace settled

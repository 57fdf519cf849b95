#include "connectors/transports/ssh_session.hpp"

#include "config/address.hpp"

#include <array>
#include <condition_variable>
#include <fcntl.h>
#include <netdb.h>
#include <sstream>
#include <sys/socket.h>
#include <unistd.h>

namespace settled {
namespace {

using SshKey = SshOwner<ssh_key_struct, ssh_key_free>;
using Cause = TransportFailure::Cause;
constexpr std::size_t behind_scheme = std::string_view("sftp://").size();

/// Of a line of a .pub file or of ssh-keyscan. Null: it has none.
SshKey public_key_in(const std::string& line) {
  std::istringstream words(line);
  ssh_key key = nullptr;
  for (std::string type, word; !key && words >> word; type = word)
    if (const auto known = ssh_key_type_from_name(type.c_str()); known != SSH_KEYTYPE_UNKNOWN)
      ssh_pki_import_pubkey_base64(word.c_str(), known, &key);
  return SshKey(key);
}

SshKey private_key_in(const Secret& text) {
  ssh_key key = nullptr;
  ssh_pki_import_privkey_base64((text.reveal() + '\n').c_str(), "", nullptr, nullptr, &key);
  return SshKey(key);
}

/// As ssh-keygen -l prints it.
std::string fingerprint_of(const SshKey& key) {
  unsigned char* hash = nullptr;
  std::size_t size = 0;
  if (!key || ssh_get_publickey_hash(key.get(), SSH_PUBLICKEY_HASH_SHA256, &hash, &size) != 0) return "none";
  const SshOwner<char, ssh_string_free_char> text(
      ssh_get_fingerprint_hash(SSH_PUBLICKEY_HASH_SHA256, hash, size));
  ssh_clean_pubkey_hash(&hash);
  return text ? text.get() : "none";
}

std::string port_in(const std::string& url) {
  const auto place = url.substr(behind_scheme, url.find('/', behind_scheme) - behind_scheme);
  const auto colon = place.rfind(':');
  return colon == place.npos || place.ends_with(']') ? "22" : place.substr(colon + 1);
}

/// We connect to the address that was checked, and not to the name. IPv4 comes first.
std::string address_of(std::string host) {
  std::erase_if(host, [](char c) { return c == '[' || c == ']'; });
  const addrinfo wanted{.ai_socktype = SOCK_STREAM};
  addrinfo* found = nullptr;
  if (const int error = ::getaddrinfo(host.c_str(), nullptr, &wanted, &found))
    throw TransportFailure(Cause::line, "dns", host + ": " + ::gai_strerror(error));
  const SshOwner<addrinfo, ::freeaddrinfo> all(found);
  while (found->ai_family != AF_INET && found->ai_next) found = found->ai_next;
  std::array<char, NI_MAXHOST> address{};
  ::getnameinfo(found->ai_addr, found->ai_addrlen, address.data(), address.size(), nullptr, 0,
                NI_NUMERICHOST);
  if (is_link_local(address.data()))
    throw TransportFailure(Cause::us, "address_refused",
                           host + " has a link-local or metadata address. Check the url of this connector");
  return address.data();
}

/// Keyboard-interactive. A second question is for a code or a new password, which only a person has.
int answer_prompts(ssh_session ssh, const Secret& password) {
  int result = ssh_userauth_kbdint(ssh, nullptr, nullptr);
  for (int questions = 0; result == SSH_AUTH_INFO; result = ssh_userauth_kbdint(ssh, nullptr, nullptr)) {
    const int prompts = ssh_userauth_kbdint_getnprompts(ssh);
    questions += prompts;
    if (questions > 1)
      throw TransportFailure(
          Cause::us, "login_refused",
          "the bank asks for more than our password. It may have expired; a second factor cannot be given");
    if (prompts == 1) ssh_userauth_kbdint_setanswer(ssh, 0, password.reveal().c_str());
  }
  return result;
}

TransportFailure other_host_key(const std::string& shown, const SshKey& pinned) {
  return {Cause::us, "host_key_changed",
          "the host key has changed: it shows " + shown + ", and host_key is " + fingerprint_of(pinned) +
              ". Have the bank confirm its new key, then set host_key"};
}

}  // namespace

std::string folder_in(const std::string& url) {
  const auto at = url.find('/', behind_scheme);
  return at == url.npos ? "" : url.substr(at) + (url.ends_with('/') ? "" : "/");
}

std::vector<std::string> problems_of_sftp(const TransportSettings& settings) {
  std::vector<std::string> wrong;
  if (settings.url.find('@') != std::string::npos || host_in(settings.url).empty())
    wrong.emplace_back("url is not of the form sftp://HOST:PORT/FOLDER. The login goes into user.");
  else if (is_link_local(host_in(settings.url)))
    wrong.emplace_back("url has a link-local or metadata address. Write the bank's own.");
  if (settings.user.empty()) wrong.emplace_back("user is missing: our login at the bank.");
  if (!public_key_in(settings.host_key))
    wrong.emplace_back(
        "host_key is not a public key. Write the bank's whole key, such as \"ssh-ed25519 AAAA…\", and not "
        "its fingerprint.");
  if (settings.ssh_key.empty() && settings.password.empty())
    wrong.emplace_back("ssh_key is missing. Set it, or password, or both.");
  if (!settings.ssh_key.empty() && !private_key_in(settings.ssh_key))
    wrong.emplace_back("ssh_key is not a private key without a passphrase. ssh-keygen makes one.");
  return wrong;
}

SshSession::SshSession(const TransportSettings& settings) {
  if (!ssh_) throw std::bad_alloc();
  connect(settings);
  step();
  // libssh may close its own descriptor at any time.
  guard_ = std::jthread([this, socket = ::fcntl(ssh_get_fd(ssh_.get()), F_DUPFD_CLOEXEC, 0),
                         patience = settings.patience](const std::stop_token& stop) {
    std::mutex alone;
    std::unique_lock lock(alone);
    std::condition_variable_any never;
    while (!stop.stop_requested() && idle_for() < patience)
      never.wait_for(lock, stop, patience - idle_for(), [] { return false; });
    ::shutdown(socket, SHUT_RDWR);
    ::close(socket);
  });
  log_in(settings);
  sftp_.reset(sftp_new(ssh_.get()));
  if (!sftp_ || sftp_init(step()) != SSH_OK) fail("SFTP does not start");
}

SshSession::~SshSession() {
  sftp_.reset();
  ssh_disconnect(ssh_.get());
}

void SshSession::connect(const TransportSettings& settings) {
  const auto pinned = public_key_in(settings.host_key);
  const auto type = ssh_key_type(pinned.get());
  const bool reads_config = false;
  const int no_delay = 1;
  const long seconds = std::chrono::ceil<std::chrono::seconds>(settings.patience).count();
  const auto set = [this](ssh_options_e option, const void* value) {
    if (ssh_options_set(ssh_.get(), option, value) != 0) fail("SSH refuses a setting");
  };
  set(SSH_OPTIONS_PROCESS_CONFIG, &reads_config);
  set(SSH_OPTIONS_HOST, address_of(std::string(host_in(settings.url))).c_str());
  set(SSH_OPTIONS_PORT_STR, port_in(settings.url).c_str());
  set(SSH_OPTIONS_USER, settings.user.c_str());
  set(SSH_OPTIONS_TIMEOUT, &seconds);
  set(SSH_OPTIONS_NODELAY, &no_delay);
  set(SSH_OPTIONS_HOSTKEYS,
      type == SSH_KEYTYPE_RSA ? "rsa-sha2-512,rsa-sha2-256" : ssh_key_type_to_char(type));
  if (ssh_connect(ssh_.get()) != SSH_OK) {
    if (const std::string_view why = ssh_get_error(ssh_.get()); why.find("host key algo") != why.npos) {
      if (type == SSH_KEYTYPE_RSA && why.find("ssh-rsa") != why.npos)
        throw TransportFailure(Cause::us, "host_key_too_old",
                               "the bank offers its RSA host key only as ssh-rsa, which signs with SHA-1. "
                               "Ask it to enable rsa-sha2-256, for which the same key will do");
      throw other_host_key("no key of that type", pinned);
    }
    fail("no connection to " + settings.url);
  }
  ssh_key of_host = nullptr;
  ssh_get_server_publickey(ssh_.get(), &of_host);
  const SshKey shown(of_host);
  if (!shown || ssh_key_cmp(shown.get(), pinned.get(), SSH_KEY_CMP_PUBLIC) != 0)
    throw other_host_key(fingerprint_of(shown), pinned);
}

void SshSession::log_in(const TransportSettings& settings) const {
  int result = SSH_AUTH_DENIED;
  if (!settings.ssh_key.empty())
    result = ssh_userauth_publickey(ssh_.get(), nullptr, private_key_in(settings.ssh_key).get());
  else
    result = ssh_userauth_none(ssh_.get(), nullptr);
  // One try, because banks lock a login after a few.
  if (result != SSH_AUTH_SUCCESS && !settings.password.empty()) {
    const auto offered = static_cast<unsigned>(ssh_userauth_list(ssh_.get(), nullptr));
    result = (offered & SSH_AUTH_METHOD_PASSWORD) == 0 && (offered & SSH_AUTH_METHOD_INTERACTIVE) != 0
                 ? answer_prompts(ssh_.get(), settings.password)
                 : ssh_userauth_password(ssh_.get(), nullptr, settings.password.reveal().c_str());
  }
  if (result == SSH_AUTH_DENIED || result == SSH_AUTH_PARTIAL)
    throw TransportFailure(
        Cause::us, "login_refused",
        "the bank refuses the login of " + settings.user + ". Check user, ssh_key and password");
  if (result != SSH_AUTH_SUCCESS) fail("the login broke off");
}

sftp_session SshSession::step() {
  last_step_ = std::chrono::steady_clock::now();
  return sftp_.get();
}

void SshSession::fail(const std::string& what) const {
  const std::string why = ssh_get_error(ssh_.get());
  const bool refused = why.starts_with("SFTP server") && ssh_is_connected(ssh_.get()) != 0;
  throw TransportFailure(refused ? Cause::file : Cause::line, refused ? "sftp_refused" : "ssh_failed",
                         what + ": " + why);
}
}  // namespace settled

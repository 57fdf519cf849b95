#include "delivery/s3/s3_store.hpp"

#include "security/digest.hpp"
#include "security/hmac.hpp"
#include "text/encoding/base64.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/utf8.hpp"

#include <curl/curl.h>
#include <pugixml.hpp>

#include <stdexcept>
#include <thread>

namespace settled {
namespace {
struct S3Failure : std::runtime_error {
  S3Failure(long http_status, const std::string& what, std::string error_code = {})
      : std::runtime_error(what), status(http_status), code(std::move(error_code)) {}
  bool may_pass() const { return status == 0 || status == 429 || status >= 500; }
  long status;  // 0: there was no answer
  std::string code;
};

/// Each call may be repeated. A second PUT only adds a version with the same bytes.
auto with_retries(const auto& call) {
  using namespace std::chrono_literals;
  for (const auto pause : {200ms, 1'000ms}) {
    try {
      return call();
    } catch (const S3Failure& failure) {
      if (!failure.may_pass()) throw;
    }
    std::this_thread::sleep_for(pause);
  }
  return call();
}

/// S3 signs the path in this form, and curl as it is given. What is encoded already stays so.
std::string with_encoded_path(const std::string& url) {
  auto encoded = url.substr(0, url.find('/', url.find("//") + 2));
  for (const char c : url.substr(encoded.size()))
    encoded += c == '/' || c == '%' ? std::string(1, c) : percent_encoded(std::string(1, c));
  return encoded;
}

/// One signed request.
class S3Call {
 public:
  /// `body_hash` is needed: curl does not sign a body that it reads piece by piece.
  S3Call(const S3Settings& settings, const std::string& url, const std::string& body_hash) {
    constexpr long connect_s = 5, stalled_s = 30;
    if (!curl_) throw std::runtime_error("curl cannot be started");
    set(CURLOPT_URL, url.c_str());
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    set(CURLOPT_PROXY, "");
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_CONNECTTIMEOUT, connect_s);
    set(CURLOPT_LOW_SPEED_LIMIT, 1L);
    set(CURLOPT_LOW_SPEED_TIME, stalled_s);
    set(CURLOPT_AWS_SIGV4, ("aws:amz:" + settings.region + ":s3").c_str());
    set(CURLOPT_USERNAME, settings.access_key.latest().reveal().c_str());
    set(CURLOPT_PASSWORD, settings.secret_key.latest().reveal().c_str());
    if (!settings.ca_file.empty()) {
      set(CURLOPT_CAINFO, settings.ca_file.c_str());
      set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
    }
    add_header("x-amz-content-sha256: " + body_hash);
    if (!settings.session_token.empty())
      add_header("x-amz-security-token: " + settings.session_token.latest().reveal());
  }

  void add_header(const std::string& line) {
    headers_.reset(curl_slist_append(headers_.release(), line.c_str()));
  }

  void put(const FileBytes& content) {
    content_ = content;
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(content.size()));
    set(CURLOPT_READFUNCTION, &S3Call::give);
    set(CURLOPT_READDATA, this);
  }

  void remove() { set(CURLOPT_CUSTOMREQUEST, "DELETE"); }

  /// Returns the body of a good answer, of at most so many bytes.
  std::string perform(std::size_t bytes_max) {
    constexpr std::size_t error_bytes_max = 4'096;
    bytes_max_ = std::max(bytes_max, error_bytes_max);
    set(CURLOPT_HTTPHEADER, headers_.get());
    set(CURLOPT_WRITEFUNCTION, &S3Call::take);
    set(CURLOPT_WRITEDATA, this);
    if (const auto failed = curl_easy_perform(curl_.get())) throw S3Failure(0, curl_easy_strerror(failed));
    long status = 0;
    curl_easy_getinfo(curl_.get(), CURLINFO_RESPONSE_CODE, &status);
    if (status / 100 != 2)
      throw S3Failure(status,
                      "HTTP " + std::to_string(status) + ' ' + element("Code") + ": " + element("Message"),
                      element("Code"));
    return std::move(answer_);
  }

  std::string header(const char* name) const {
    curl_header* found = nullptr;
    return curl_easy_header(curl_.get(), name, 0, CURLH_HEADER, -1, &found) == CURLHE_OK ? found->value : "";
  }

 private:
  void set(CURLoption option, auto value) { curl_easy_setopt(curl_.get(), option, value); }

  /// Of the XML of an error.
  std::string element(const std::string& name) const {
    constexpr std::size_t size_max = 200;
    pugi::xml_document error;
    error.load_string(answer_.c_str());
    auto text = std::string(error.child("Error").child_value(name.c_str())).substr(0, size_max);
    return valid_utf8(text) && !has_control(text) ? text : excerpt(text);
  }

  static std::size_t give(char* to, std::size_t size, std::size_t count, void* self) {
    auto& call = *static_cast<S3Call*>(self);
    try {
      const auto piece = call.content_.read(call.sent_, size * count);
      call.sent_ += piece.size();
      return piece.copy(to, piece.size());
    } catch (const std::exception&) {
      return CURL_READFUNC_ABORT;
    }
  }

  static std::size_t take(const char* bytes, std::size_t size, std::size_t count, void* self) {
    auto& call = *static_cast<S3Call*>(self);
    if (call.answer_.size() + size * count > call.bytes_max_) return 0;
    call.answer_.append(bytes, size * count);
    return size * count;
  }

  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl_{curl_easy_init(), curl_easy_cleanup};
  std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers_{nullptr, curl_slist_free_all};
  FileBytes content_;
  std::size_t sent_ = 0, bytes_max_ = 0;
  std::string answer_;
};

class S3Store final : public ObjectStore, public ArchiveStore {
 public:
  explicit S3Store(S3Settings settings) : settings_(std::move(settings)) {
    while (settings_.url.ends_with('/')) settings_.url.pop_back();
    settings_.url = with_encoded_path(settings_.url);
  }

  Object put(const Digest& hash, const FileBytes& content) override {
    return {settings_.url + '/' + hex_of(hash),
            put_locked(hex_of(hash), hash, content, wall_time() + micros(settings_.retain))};
  }

  std::string read(const Object& object, std::size_t at, std::size_t count) override {
    // The address of the bucket may have changed since.
    auto bytes = with_retries([&] {
      auto call = call_about(object.address.substr(object.address.rfind('/') + 1), object.version);
      call.add_header("Range: bytes=" + std::to_string(at) + '-' + std::to_string(at + count - 1));
      return call.perform(count);
    });
    if (bytes.size() != count) throw std::runtime_error("the object has another size");
    return bytes;
  }

  std::string put(const std::string& name, const std::string& bytes, Micros locked_until) override {
    return put_locked(name, sha256(bytes), FileBytes(bytes), locked_until);
  }

  std::string get(const std::string& name, const std::string& version, std::size_t size) override {
    return with_retries([&] { return call_about(name, version).perform(size); });
  }

  std::string newest(const std::string& name) override {
    try {
      return get(name, "", 0);
    } catch (const S3Failure& failure) {
      if (failure.status == 404) return {};
      probe();  // It names a wrong setting.
      throw;
    }
  }

  void probe() override {
    try {
      get("settled-probe", "", 0);
    } catch (const S3Failure& failure) {
      // Without the right to list, S3 does not say that an object is missing.
      if (failure.code == "NoSuchKey" || failure.code == "AccessDenied") return probe_lock();
      throw std::runtime_error("the bucket " + settings_.url + " cannot be used: " + failure.what() +
                               ". Check its s3_url, s3_region (" + settings_.region + ") and keys");
    }
  }

  std::vector<std::string> names() override {
    for (const auto& [bucket, folder] : readings_of_url()) try {
        return names_in(bucket, folder);
      } catch (const S3Failure& failure) {
        if (failure.may_pass()) throw;
      }
    return {};
  }

  void remove(const std::string& name, const std::string& version) override {
    with_retries([&] {
      auto call = call_about(name, version);
      call.remove();
      call.perform(0);
    });
  }

 private:
  /// Bucket and folder. The bucket's name is the first part of the path, or else in the host's name.
  std::vector<std::pair<std::string, std::string>> readings_of_url() const {
    const auto url = settings_.url + '/';
    const auto path = url.find('/', url.find("//") + 2);
    std::vector<std::pair<std::string, std::string>> both;
    for (const auto end : {url.find('/', path + 1), path})
      if (end != std::string::npos) both.emplace_back(url.substr(0, end + 1), url.substr(end + 1));
    return both;
  }

  /// Without the right to ask, only the first file shows it.
  void probe_lock() const {
    for (const auto& [bucket, folder] : readings_of_url()) try {
        S3Call(settings_, bucket + "?object-lock=", sha256_hex("")).perform(0);
        return;
      } catch (const S3Failure& failure) {
        if (failure.code == "ObjectLockConfigurationNotFoundError")
          throw std::runtime_error("the bucket " + settings_.url + " has no object lock. Make one that has");
      }
  }

  /// `folder` is encoded as a path. curl signs the query as it is given, so its parts are sorted.
  std::vector<std::string> names_in(const std::string& bucket, const std::string& folder) const {
    constexpr std::size_t page_bytes_max = 4U << 20U;
    auto query = bucket + "?delimiter=%2F&list-type=2&prefix=";
    for (const char c : folder) query += c == '/' ? "%2F" : std::string(1, c);
    query += "20";  // of the year
    std::vector<std::string> all;
    for (std::string after;;) {
      pugi::xml_document page;
      page.load_string(with_retries([&] {
                         return S3Call(settings_, query + after, sha256_hex("")).perform(page_bytes_max);
                       }).c_str());
      const auto list = page.child("ListBucketResult");
      if (!list) throw S3Failure(404, "this is no bucket");
      const auto asked_after = after;
      for (const auto& object : list.children("Contents")) {
        const std::string key = object.child_value("Key");
        all.push_back(key.substr(key.rfind('/') + 1));
        after = "&start-after=" + percent_encoded(key);
      }
      if (after == asked_after || !list.child("IsTruncated").text().as_bool()) return all;
    }
  }

  S3Call call_about(const std::string& name, const std::string& version) const {
    return {settings_,
            settings_.url + '/' + name + (version.empty() ? "" : "?versionId=" + percent_encoded(version)),
            sha256_hex("")};
  }

  /// Returns its version.
  std::string put_locked(const std::string& name, const Digest& hash, const FileBytes& content,
                         Micros until) const {
    auto version = with_retries([&] {
      S3Call call(settings_, settings_.url + '/' + name, hex_of(hash));
      call.add_header("x-amz-checksum-sha256: " + base64_text(std::string(hash.begin(), hash.end())));
      call.add_header("x-amz-object-lock-mode: COMPLIANCE");
      call.add_header("x-amz-object-lock-retain-until-date: " + rfc3339(until).substr(0, 19) + 'Z');
      call.put(content);
      call.perform(0);
      return call.header("x-amz-version-id");
    });
    if (version.empty() || version == "null") throw std::runtime_error("the bucket has no object lock");
    return version;
  }

  S3Settings settings_;
};
}  // namespace

std::shared_ptr<ObjectStore> make_s3_store(S3Settings settings) {
  return std::make_shared<S3Store>(std::move(settings));
}

std::shared_ptr<ArchiveStore> make_s3_archive(S3Settings settings) {
  return std::make_shared<S3Store>(std::move(settings));
}
}  // namespace settled

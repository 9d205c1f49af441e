// SPDX-License-Identifier: Apache-2.0
// Line by line through a configuration and what it includes.
#include "plugins/apache/apache_config.h"

#include <dirent.h>
#include <glob.h>
#include <strings.h>
#include <sys/stat.h>

#include <algorithm>
#include <iomanip>
#include <sstream>
#include <string_view>
#include <utility>

#include "core/base/read_file.h"

namespace mainstay::apache {
namespace {

constexpr int kDeepestInclude = 16;
constexpr int kMostFiles = 2000;

bool is_word(const std::string& word, const char* expected) {
  return ::strcasecmp(word.c_str(), expected) == 0;
}

/// The next word, or what is between the next quotation marks.
std::string next_value(std::istream& words) {
  std::string value;
  words >> std::quoted(value);
  return value;
}

/// A line that ends with a backslash goes on in the next one.
bool next_line(std::istream& lines, std::string& line) {
  line.clear();
  for (std::string part; std::getline(lines, part);) {
    if (part.ends_with('\r')) {
      part.pop_back();
    }
    line += part;
    if (!line.ends_with('\\')) {
      return true;
    }
    line.pop_back();
  }
  return !line.empty();
}

std::string port_of(const std::string& listen) {
  const std::size_t colon = listen.rfind(':');
  return colon == std::string::npos ? listen : listen.substr(colon + 1);
}

class Reader {
 public:
  Reader(const ConfigFiles& files, std::map<std::string, std::string> environment)
      : files_(files), variables_(std::move(environment)) {}

  bool read(const std::string& path, int depth) {
    if (depth > kDeepestInclude || ++read_ > kMostFiles) {
      return false;
    }
    const auto text = files_.read(path);
    if (!text) {
      return false;
    }
    if (root_.empty()) {
      root_ = path.substr(0, path.rfind('/'));
    }
    std::istringstream lines(*text);
    for (std::string line; next_line(lines, line);) {
      take(expand(line), depth);
    }
    return true;
  }

  ServerConfig config;

 private:
  void take(const std::string& line, int depth) {
    std::istringstream words(line);
    std::string directive;
    if (!(words >> directive) || directive.front() == '#') {
      return;
    }
    const std::string value = next_value(words);
    if (is_word(directive, "Define")) {
      variables_[value] = next_value(words);
    } else if (is_word(directive, "Include") || is_word(directive, "IncludeOptional")) {
      include(value, depth);
    } else if (is_word(directive, "ServerRoot")) {
      root_ = value;
    } else if (is_word(directive, "Listen") || is_word(directive, "Port")) {
      config.listen.push_back(value);
      if (is_word(next_value(words), "https")) {
        config.tls_ports.insert(port_of(value));
      }
    } else if (is_word(directive, "<VirtualHost")) {
      host_ = value.substr(0, value.find('>'));
    } else if (is_word(directive, "SSLEngine") && !is_word(value, "off") && !host_.empty()) {
      config.tls_ports.insert(port_of(host_));
    } else if (is_word(directive, "</VirtualHost>")) {
      host_.clear();
    } else if (is_word(directive, "PidFile") && !config.pid_file) {
      config.pid_file = value;
    } else if (is_word(directive, "<Location")) {
      location_ = value.substr(0, value.find('>'));
    } else if (is_word(directive, "</Location>")) {
      location_.clear();
    } else if (is_word(directive, "SetHandler") && is_word(value, "server-status") &&
               !location_.empty()) {
      config.status_location = location_;
    }
  }

  std::string expand(std::string line) const {
    for (std::size_t begin = line.find("${"); begin != std::string::npos;) {
      const std::size_t end = line.find('}', begin);
      if (end == std::string::npos) {
        break;
      }
      const auto known = variables_.find(line.substr(begin + 2, end - begin - 2));
      if (known != variables_.end()) {
        line.replace(begin, end - begin + 1, known->second);
        begin = line.find("${", begin + known->second.size());
      } else {
        begin = line.find("${", end);
      }
    }
    return line;
  }

  void include(const std::string& target, int depth) {
    const std::string pattern = target.starts_with('/') ? target : root_ + "/" + target;
    for (const std::string& file : files_.expand(pattern)) {
      read(file, depth + 1);
    }
  }

  const ConfigFiles& files_;
  std::map<std::string, std::string> variables_;
  std::string root_;
  std::string host_;
  std::string location_;
  int read_ = 0;
};

std::optional<std::string> read_text(const std::string& path) {
  struct stat status {};
  constexpr std::size_t kLargest = 16 * 1024 * 1024;
  if (::stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) {
    return std::nullopt;
  }
  auto text = read_file(path, kLargest);
  return text ? std::optional(std::move(*text)) : std::nullopt;
}

std::vector<std::string> expand_pattern(const std::string& pattern) {
  glob_t found{};
  std::vector<std::string> paths;
  if (::glob(pattern.c_str(), 0, nullptr, &found) == 0) {
    for (std::size_t i = 0; i < found.gl_pathc; ++i) {
      const std::string path = found.gl_pathv[i];
      struct stat status {};
      if (::stat(path.c_str(), &status) == 0 && S_ISDIR(status.st_mode)) {
        const auto inside = expand_pattern(path + "/*");
        paths.insert(paths.end(), inside.begin(), inside.end());
      } else {
        paths.push_back(path);
      }
    }
  }
  ::globfree(&found);
  return paths;
}

}  // namespace

ConfigFiles real_config_files() {
  return {read_text, expand_pattern};
}

std::optional<ServerConfig> read_config(const std::string& path, const ConfigFiles& files,
                                        const std::map<std::string, std::string>& environment) {
  Reader reader(files, environment);
  if (!reader.read(path, 0)) {
    return std::nullopt;
  }
  return std::move(reader.config);
}

std::vector<std::string> local_urls(const ServerConfig& config,
                                    const std::vector<std::string>& open, const std::string& port,
                                    bool ipv6) {
  const auto has_port_of = [](const std::vector<std::string>& all, const std::string& one) {
    return std::any_of(all.begin(), all.end(),
                       [&](const std::string& other) { return port_of(other) == port_of(one); });
  };
  std::vector<std::string> found;
  for (const std::string& listen : config.listen) {
    if (listen.find('$') == std::string::npos && (open.empty() || has_port_of(open, listen))) {
      found.push_back(listen);
    }
  }
  for (const std::string& listen : open) {
    if (!has_port_of(found, listen)) {
      found.push_back(listen);
    }
  }
  std::stable_partition(found.begin(), found.end(), [&](const std::string& listen) {
    return port_of(listen) != "443" && !config.tls_ports.contains(port_of(listen));
  });
  if (found.empty()) {
    found.push_back(port.empty() ? "80" : port);
  }
  const std::string self = ipv6 ? "[::1]" : "127.0.0.1";
  std::transform(found.begin(), found.end(), found.begin(), [&](const std::string& listen) {
    const std::size_t colon = listen.rfind(':');
    const std::string host = colon == std::string::npos ? "" : listen.substr(0, colon);
    const bool everywhere = host.empty() || host == "*" || host == "0.0.0.0";
    return "http://" +
           (everywhere       ? self
            : host == "[::]" ? "[::1]"
                             : host) +
           ":" + port_of(listen);
  });
  return found;
}

}  // namespace mainstay::apache

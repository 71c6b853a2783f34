// The login source is the cluster of `meseta login`, for commands whose flags name no other.
//
//     ~/.config/meseta/login            a link to the one in use
//     ~/.config/meseta/logins/NAME/     masters, ca.pem, credential.json, secret, and perhaps
//                                       namespace and address (that of its own --master)
//
// A secret goes only to its own cluster: with another --master no login counts.
#pragma once

#include <string>

#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Empty: neither XDG_CONFIG_HOME nor HOME is set.
[[nodiscard]] std::string settings_folder();
// The folder of the login in use. Empty: there is none.
[[nodiscard]] std::string current_login();
// Of a file in that folder, without the end of its line. Empty if it is missing.
[[nodiscard]] std::string login_text(const std::string& login, const std::string& name);

// Sets the flags of a connection.
void use_login(const std::string& login, Flags& flags);
// The same with the login in use, unless the flags have another cluster or credential.
void add_login(Flags& flags);
// The folder of the login that these flags have. Empty: none.
[[nodiscard]] std::string login_in(const Flags& flags);

}  // namespace meseta::cli

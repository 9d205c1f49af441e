// SPDX-License-Identifier: Apache-2.0
// The test vectors of RFC 1321, FIPS 180 and RFC 4231.
#include "core/base/hashes.h"

#include <gtest/gtest.h>

namespace mainstay {
namespace {

TEST(Hashes, AgreeWithTheStandards) {
  EXPECT_EQ(hexadecimal(md5("abc")), "900150983cd24fb0d6963f7d28e17f72");
  EXPECT_EQ(hexadecimal(md5({})), "d41d8cd98f00b204e9800998ecf8427e");
  EXPECT_EQ(hexadecimal(sha256("abc")),
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  EXPECT_EQ(hexadecimal(hmac_sha256("Jefe", "what do ya want for nothing?")),
            "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
}

}  // namespace
}  // namespace mainstay

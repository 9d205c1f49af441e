// SPDX-License-Identifier: Apache-2.0
// All that the command asks of libm is fmod(), for XPath's `mod` in pugixml, and to load that
// library takes a fifteenth of a short run. So it is loaded by the first call, which the linker
// sends here (--wrap=fmod).
#include <dlfcn.h>
#include <gnu/lib-names.h>

#include "core/base/check.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)
extern "C" double __wrap_fmod(double dividend, double divisor) {
  static void* const library = ::dlopen(LIBM_SO, RTLD_LAZY);
  void* const function = library == nullptr ? nullptr : ::dlsym(library, "fmod");
  MAINSTAY_CHECK(function != nullptr);  // it is a part of the C library
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): as POSIX means it
  return reinterpret_cast<double (*)(double, double)>(function)(dividend, divisor);
}

// ASan's options for the programs that tests start thousands of times. Our code is linked statically, so the
// search for a global that two libraries define can find nothing.
extern "C" const char* __asan_default_options() {
#ifdef SETTLED_MAY_LEAK
  return "detect_odr_violation=0:detect_leaks=0:malloc_context_size=2";
#else
  return "detect_odr_violation=0";
#endif
}

// @ts-check
/**
 * The review of the environment variables that Bun reads before our code starts, as root under `sudo`. No option
 * disables them, so the unsafe names are patched to invalid ones. For a new name, read its uses in Bun's source, and add
 * it under its reason.
 */

/** Names by reason, separated by white space. The patch also disables each longer name that starts with one. */
const PATCHED = {
  'runs other code or another program': `
    BUN_BE_BUN BUN_CHROME_PATH BUN_INSPECT BUN_OPTIONS BUN_TCC_OPTIONS`,
  'names a place to write to, or to load code from': `
    BUN_AOT_ORDER_OUT BUN_BYTECODE_DIGEST_OUT BUN_BYTECODE_ORDER_NAMES_OUT BUN_BYTECODE_ORDER_OUT
    BUN_RUNTIME_TRANSPILER_CACHE_PATH BUN_TMPDIR BUN_WATCHER_TRACE JSC_PROFILER_PATH`,
  "writes to the kernel's trace buffer": 'BUN_TRACE',
  'runs curl after a crash, to upload a report': 'BUN_CRASH_REPORT_URL BUN_ENABLE_CRASH_REPORTING',
  'kills all descendants at exit, which includes the services that agents have started': 'BUN_FEATURE_FLAG_NO_ORPHANS',
  "exposes the runtime's internal modules": 'BUN_FEATURE_FLAG_INTERNAL_FOR_TESTING',
  'is newer than the source that was reviewed, that of Bun 1.4.4, so its effect is unknown': `
    BUN_AOT_EFFECTS_NET_GOES_ON BUN_AOT_VERBOSE BUN_AOT_WRITES_PROGRAM_ALONE BUN_CONFIG_CONNECT_ATTEMPT_DELAY_MS
    BUN_DEBUG_TEST_AOT_PROGRAM_FILE BUN_DEBUG_TEST_AOT_WORDS BUN_DEBUG_TEST_CONTENT_MAPPER_TIMEOUT_MS
    BUN_DEBUG_TEST_UNTRIMMED_OUTFILE BUN_FEATURE_FLAG_DISABLE_DEFERRED_REQUIRE BUN_FEATURE_FLAG_DISABLE_RESOLVE_BENEATH
    BUN_FEATURE_FLAG_DISABLE_SETTLED_FORMAT BUN_INTERNAL_BAKE_RESTART`,
  'an option of the engine, after the prefix BUN_JSC_, that names code to load or a place to write to': `
    aotCountsPath aotImagePath aotMapFilePath diskCachePath dumpJITMemoryPath dumpWasmSourceFileName functionOverrides
    ionGraphDirectory irDumpDirectory jitDumpDirectory samplingProfilerPath sourceCodeDumpDirectory textMarkersDirectory
    useAOTPerfMap`,
  'an option of the engine that writes files to a default place': `
    dumpIonGraph dumpProfilerDataAtExit useIRDump useJITDump useSourceCodeDump useTextMarkers`,
};

/** Patched names in parts of Bun that the ahead-of-time compiler leaves out. */
const TRIMMED = [
  'BUN_AOT_WRITES_PROGRAM_ALONE',
  'BUN_DEBUG_TEST_AOT_PROGRAM_FILE',
  'BUN_DEBUG_TEST_CONTENT_MAPPER_TIMEOUT_MS',
  'BUN_DEBUG_TEST_UNTRIMMED_OUTFILE',
  'BUN_FEATURE_FLAG_DISABLE_DEFERRED_REQUIRE',
  'BUN_FEATURE_FLAG_DISABLE_SETTLED_FORMAT',
  'BUN_INTERNAL_BAKE_RESTART',
];

const HARMLESS = {
  'covered by the patch of BUN_INSPECT': 'BUN_INSPECT_CONNECT_TO BUN_INSPECT_NOTIFY BUN_INSPECT_PRELOAD',
  "the prefix of the engine's options, which our own code sets too; the unsafe ones are patched": 'BUN_JSC_',
  'only for the package manager, which needs BUN_BE_BUN, and which --no-install keeps an import from starting': `
    BUN_CONFIG_HTTP_RETRY_BACKOFF BUN_CONFIG_HTTP_RETRY_COUNT BUN_CONFIG_NO_VERIFY BUN_CONFIG_REGISTRY
    BUN_CONFIG_SKIP_INSTALL_PACKAGES BUN_CONFIG_SKIP_LOAD_LOCKFILE BUN_CONFIG_SKIP_SAVE_LOCKFILE BUN_CONFIG_TOKEN
    BUN_CONFIG_YARN_LOCKFILE BUN_DISABLE_SLOW_FILESYSTEM_WARNING BUN_DISABLE_SLOW_LIFECYCLE_SCRIPT_LOGGING
    BUN_FEATURE_FLAG_DISABLE_IGNORE_SCRIPTS BUN_FEATURE_FLAG_DISABLE_INSTALL_INDEX
    BUN_FEATURE_FLAG_DISABLE_NATIVE_DEPENDENCY_LINKER BUN_FEATURE_FLAG_DISABLE_STREAMING_INSTALL
    BUN_FEATURE_FLAG_FORCE_WINDOWS_JUNCTIONS BUN_FEATURE_FLAG_LAST_MODIFIED_PRETEND_304 BUN_INSTALL BUN_INSTALL_BIN
    BUN_INSTALL_CACHE_DIR BUN_INSTALL_GLOBAL_DIR BUN_INSTALL_GLOBAL_STORE BUN_INSTALL_PROGRESS
    BUN_INSTALL_STREAMING_DRAIN_THRESHOLD BUN_INSTALL_STREAMING_MIN_SIZE BUN_INSTALL_VERBOSE
    BUN_INSTALL_WINDOWS_RENAME_RETRY_MS BUN_INTERNAL_BUNX_HAS_COPY BUN_INTERNAL_BUNX_INSTALL
    BUN_INTERNAL_INTERACTIVE_ASSUME_TTY BUN_MANIFEST_CACHE BUN_WHICH_IGNORE_CWD`,
  "only for Bun's other commands, such as build, test and upgrade, which need BUN_BE_BUN": `
    BUN_AGENT_RULE_DISABLED BUN_AUTO_UPDATE BUN_CANARY BUN_COMPILE_TARGET_TARBALL_URL
    BUN_CONFIG_NO_CLEAR_TERMINAL_ON_RELOAD BUN_CREATE_DIR BUN_DEBUG_FORCE_NIX_HOST BUN_DEBUG_TEST_CHECK_PROGRESS_DELAY_MS
    BUN_DRY_RUN BUN_INOTIFY_COALESCE_INTERVAL BUN_INTERNAL_CHECK_SCRIPTS BUN_INTERNAL_SCRIPTS_OF_COMMANDS
    BUN_INTERNAL_TEST_CHANGED_TRIGGER_FILE BUN_LINT_MEMORY BUN_NO_CODESIGN_MACHO_BINARY BUN_PUBLIC_
    BUN_TEST_DRAIN_EVENT_LOOP BUN_TEST_PARALLEL_SCALE_MS BUN_TEST_WORKER_ID`,
  'only for transpiling and for .env files, and the executable loads neither source nor those files': `
    BUN_DISABLE_STORE_AST_HEAP BUN_DISABLE_TRANSPILER BUN_ENV BUN_FEATURE_FLAG_DISABLE_ASYNC_TRANSPILER
    BUN_FEATURE_FLAG_DISABLE_ISOLATION_SOURCE_CACHE BUN_FEATURE_FLAG_DISABLE_SIMD_SOURCEMAP
    BUN_FEATURE_FLAG_DISABLE_SOURCE_MAPS`,
  "only for interfaces that we do not use: Bun's development server, shell, Markdown, SQL, Redis and WebSocket": `
    BUN_ASSUME_PERFECT_INCREMENTAL BUN_CONFIG_WS_CLOSE_TIMEOUT BUN_CONFIG_WS_HANDSHAKE_TIMEOUT BUN_DEV_SERVER_TEST_RUNNER
    BUN_DISABLE_KITTY_PROBE BUN_ENABLE_EXPERIMENTAL_SHELL_BUILTINS BUN_FEATURE_FLAG_DISABLE_REDIS_AUTO_PIPELINING
    BUN_FEATURE_FLAG_DISABLE_SQL_AUTO_PIPELINING BUN_FEATURE_FLAG_EXPERIMENTAL_BAKE`,
  'the default port of a server, and ours each name their own': 'BUN_PORT',
  'a limit, cache or protocol version of name resolution or the HTTP client': `
    BUN_CONFIG_DNS_TIME_TO_LIVE_SECONDS BUN_CONFIG_HTTP_IDLE_TIMEOUT BUN_CONFIG_MAX_HTTP_REQUESTS
    BUN_FEATURE_FLAG_DISABLE_ADDRCONFIG BUN_FEATURE_FLAG_DISABLE_DNS_CACHE BUN_FEATURE_FLAG_DISABLE_FETCH_TLS_SESSION_CACHE
    BUN_FEATURE_FLAG_DISABLE_IPV4 BUN_FEATURE_FLAG_DISABLE_IPV6 BUN_FEATURE_FLAG_EXPERIMENTAL_HTTP2_CLIENT
    BUN_FEATURE_FLAG_EXPERIMENTAL_HTTP3_CLIENT`,
  'selects another system call or thread for the same work': `
    BUN_CONFIG_DISABLE_COPY_FILE_RANGE BUN_CONFIG_DISABLE_ioctl_ficlonerange BUN_DISABLE_DYNAMIC_CHUNK_SIZE
    BUN_FEATURE_FLAG_DISABLE_EPOLL_PWAIT2 BUN_FEATURE_FLAG_DISABLE_IO_POOL BUN_FEATURE_FLAG_DISABLE_MEMFD
    BUN_FEATURE_FLAG_DISABLE_RWF_NONBLOCK BUN_FEATURE_FLAG_DISABLE_SPAWNSYNC_FAST_PATH
    BUN_FEATURE_FLAG_DISABLE_STANDALONE_MADVISE BUN_FEATURE_FLAG_FORCE_IO_POOL BUN_FEATURE_FLAG_FORCE_WAITER_THREAD`,
  'changes when memory is freed, or limits it': `
    BUN_DESTRUCT_VM_ON_EXIT BUN_DISABLE_STOP_IF_NECESSARY_TIMER BUN_FEATURE_FLAG_SYNTHETIC_MEMORY_LIMIT
    BUN_GARBAGE_COLLECTOR_LEVEL BUN_GC_RUNS_UNTIL_SKIP_RELEASE_ACCESS BUN_GC_TIMER_DISABLE BUN_GC_TIMER_INTERVAL
    BUN_IDLE_GC_SECONDS`,
  'changes only diagnostics on standard error': `
    BUN_CONFIG_VERBOSE_FETCH BUN_DISABLE_SOURCE_CODE_PREVIEW BUN_DISABLE_TRANSPILED_SOURCE_CODE_PREVIEW
    BUN_FEATURE_FLAG_VERBOSE_WARNINGS BUN_INTERNAL_SUPPRESS_CRASH_IN_BUN_RUN
    BUN_INTERNAL_SUPPRESS_CRASH_ON_NAPI_ABORT BUN_INTERNAL_SUPPRESS_CRASH_ON_UV_STUB
    BUN_SHOW_BUN_STACKFRAMES BUN_THREADPOOL_STATS`,
  'can only refuse to load an addon': 'BUN_INTERNAL_NAPI_FORCE_MUSL_CHECK',
  'not a variable, but a symbol, a macro or a section of an executable': `
    BUN_CODE BUN_COH1 BUN_DAH BUN_DATA BUN_DATA__ BUN_FFI_IMPORT BUN_FFI_POINTER_OFFSET_TO_ARGUMENTS_LIST
    BUN_INTERNALS_DO_NOT_USE_OR_YOU_WILL_BE_FIRED__ BUN_PLUGIN_NAME BUN_WORKER_MESSAGING_KEY BUN_WORKER_PARENT_PORT_KEY
    BUN_WORKER_STDIO_KEY`,
  "a name from above as the executable stores it: cut off, or without a terminator before the next string's capitals": `
    BUN_CONFIG_REGISTRYNPM_CONFIG_REGISTRY BUN_CONFIG_TOKENNPM_CONFIG_TOKEN BUN_GC_RUNS_UNTIL_SKIP_RELEASE_ACCESSICU
    BUN_INSPECT_PREL BUN_PORTPORT BUN_SHOW_BUN_STACKFRAMESNODE_UNIQUE_IDNODE_PRESERVE_SYMLINKS
    BUN_TEST_WORKER_IDVITEST_POOL_ID`,
};

/** @param {Record<string, string>} table */
const namesIn = (table) => Object.values(table).flatMap((names) => names.trim().split(/\s+/));

/** The capitals of a name, up to the next name. A shorter match occurs by chance in machine code. */
const NAME = /^BUN_(?=[A-Z]{3}|[A-Z][A-Z\d]_[A-Z])(?:(?!(?<!_)BUN_)[A-Z\d_])*/;
const MAX_NAME_BYTES = 200;

/**
 * @param {Buffer} content
 * @param {string} text
 */
function* offsetsOf(content, text) {
  for (let at = content.indexOf(text); at >= 0; at = content.indexOf(text, at + 1)) yield at;
}

/** @param {Buffer} content an executable */
export function unreviewedVariables(content) {
  const reviewed = [...namesIn(PATCHED), ...namesIn(HARMLESS)];
  const found = new Set();
  let end = 0;
  for (const at of offsetsOf(content, 'BUN_')) {
    const text = content.toString('latin1', at, at + MAX_NAME_BYTES);
    const name = NAME.exec(text)?.[0];
    if (at < end || !name) continue;
    end = at + name.length;
    // The last capital may begin the next string.
    const shortest = name.length - (/[a-z]/.test(text.charAt(name.length)) ? 1 : 0);
    if (!reviewed.some((known) => known.length >= shortest && text.startsWith(known))) found.add(name);
  }
  return [...found].sort();
}

/**
 * @param {Buffer} content
 * @param {string[]} names
 */
function requireNames(content, names) {
  const missing = names.filter((name) => !content.includes(name));
  if (missing.length > 0)
    throw new Error(`${missing.join(' ')} not found in the executable: check how this Bun reads its variables`);
}

/**
 * Checks the Bun that becomes the runtime. In our own executable, any string of our code could follow a name.
 * @param {Buffer} runtime
 * @throws if it has a name that is not reviewed, or lacks one to patch
 */
export function requireReviewedVariables(runtime) {
  const unreviewed = unreviewedVariables(runtime);
  if (unreviewed.length > 0)
    throw new Error(`Review these variables of Bun in build/runtime-variables.mjs: ${unreviewed.join(' ')}`);
  requireNames(runtime, namesIn(PATCHED));
}

/**
 * Patches our executable in place.
 * @param {Buffer} content
 */
export function disableUnsafeVariables(content) {
  const names = namesIn(PATCHED);
  requireNames(
    content,
    names.filter((name) => !TRIMMED.includes(name)),
  );
  for (const name of names) for (const at of offsetsOf(content, name)) content.write('=', at);
}

/**
 * Compiles the executable: `bun compile.js JSON`, with the options below. It runs on Bun, because only Bun's API can
 * substitute modules.
 */
import { readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { assetsModule } from '../page.mjs';
import { substituting } from './substitutes.js';

/** The other check, `proof-checks`, costs too much CPU time (bench/hardening.mjs). */
const HARDENING = ['bounds-checks'];

/**
 * `identity` names the build, `aot` selects machine code instead of bytecode, and `cross` is the target and the Bun
 * executable of another architecture. Tests set `protocol`, the version range of a future release, and `entry`,
 * another program. `harden` lists the compiler's hardening checks.
 */
const {
  outfile,
  identity,
  aot = false,
  harden = HARDENING,
  cross,
  protocol,
  entry,
} = JSON.parse(process.argv[2] ?? '{}');
if (!outfile) throw new Error('usage: bun compile.js JSON, with at least outfile and identity');

/** Substitutes the modules that depend on Node.js or read build files. */
const substitutes = {
  name: 'substitutes',
  setup(build) {
    substituting([
      'checksum',
      'daemon-stream',
      'garbage',
      'libc',
      'md5',
      'native',
      'socket-listener',
      'spawn',
      'xmldom',
    ]).setup(build);
    build.onLoad({ filter: /\/web\/assets\.ts$/ }, () => ({ contents: assetsModule(), loader: 'js' }));
  },
};

/** Emscripten's call that decodes a module from a string with one character for each byte. */
const EMBEDDED_MODULE = /\w+\(('\0asm[^'\\]*(?:\\.[^'\\]*)*')\)/;

/**
 * Rewrites libxml2's WebAssembly module as base64, a form that Bun recognises and compiles ahead of time. Otherwise the
 * executable would interpret it, about 30 times more slowly.
 */
const compiledLibxml = {
  name: 'compiled libxml2',
  setup(build) {
    build.onLoad({ filter: /\/libxml2-wasm\/lib\/libxml2raw\.mjs$/ }, ({ path }) => {
      const source = readFileSync(path, 'utf8');
      const [call = '', literal = "''"] = EMBEDDED_MODULE.exec(source) ?? [];
      const bytes = Buffer.from(new Function(`return ${literal}`)(), 'latin1');
      if (!WebAssembly.validate(bytes)) throw new Error(`No WebAssembly module found in ${path}`);
      return { contents: source.replace(call, `Buffer.from('${bytes.toString('base64')}', 'base64')`), loader: 'js' };
    });
  },
};

const LAZY_IMPORT = /^((?:import .*|\}) from ')node:(child_process|crypto|net|util|zlib)';$/gm;

/**
 * These built-in modules take up to 0.9 MB each, in every daemon that imports one for a rare case. In the executable an
 * import loads them when it is first used. Bun does not let plugins resolve built-in modules, so the imports are
 * rewritten. The ahead-of-time build does not need this.
 */
const lazyBuiltins = {
  name: 'lazy built-ins',
  setup(build) {
    build.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace(LAZY_IMPORT, "$1lazy-builtin/$2';"),
      loader: 'ts',
    }));
    build.onResolve({ filter: /^lazy-builtin\// }, ({ path }) => ({ path: basename(path), namespace: 'lazy' }));
    build.onLoad({ filter: /./, namespace: 'lazy' }, ({ path }) => ({
      contents: `for (const name of ${JSON.stringify(Object.keys(process.getBuiltinModule(path) ?? {}))})
        Object.defineProperty(exports, name, { enumerable: true, get: () => process.getBuiltinModule('${path}')[name] });`,
      loader: 'js',
    }));
  },
};

/** The compiler's warnings that were found harmless. Any other may mean that code fails at run time. */
const ACCEPTED_WARNINGS = [
  // A regular expression that is built at run time is only slower.
  /^TS100058:/,
  // Optional packages, required inside a try block
  /^TS100151: Could not resolve: "(?:cardinal|pg-native)"/,
  // It adds a symbol to Reflect, which is allowed.
  /^TS100014:.* \(.*\/node_modules\/reflect-metadata\/Reflect\.js:\d+\)$/s,
];

const { logs } = await Bun.build({
  entrypoints: [entry ?? join(import.meta.dir, 'main.js')],
  plugins: aot ? [substitutes, compiledLibxml] : [substitutes, lazyBuiltins],
  define: {
    COMPILED_BUILD: JSON.stringify(identity),
    ...(protocol && { COMPILED_PROTOCOL: JSON.stringify(protocol) }),
  },
  target: 'bun',
  // ESM, because libxml2-wasm awaits at its top level; split, so that what is imported later is loaded later.
  // Each module adds to the start-up time, so chunks below this many bytes are merged.
  format: 'esm',
  splitting: true,
  minChunkSize: 16384,
  minify: { syntax: true, whitespace: true },
  bytecode: !aot,
  compile: {
    outfile,
    ...(aot && { aot }),
    ...(aot && harden.length > 0 && { aotHarden: harden }),
    ...cross,
    // Compile to machine code late: most commands exit before the optimising compiler pays off.
    jitPolicy: 20,
    // Otherwise root would run any user's bunfig.toml and .env in the working directory.
    autoloadBunfig: false,
    autoloadDotenv: false,
    // Bun starts in a deleted directory only if this list is not empty.
    execArgv: ['--no-install'],
  },
});

const warnings = logs
  .filter(({ level }) => /^warn/.test(level))
  .map(({ message, position }) => `${message} (${position?.file}:${position?.line})`)
  .filter((text) => !ACCEPTED_WARNINGS.some((pattern) => pattern.test(text)));
if (warnings.length > 0) {
  rmSync(outfile, { force: true });
  console.error(`New compiler warnings; fix them, or accept them in build/bun/compile.js:\n${warnings.join('\n')}`);
  process.exit(1);
}

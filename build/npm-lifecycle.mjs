/** The `prepare` and `postinstall` scripts, which make `npm install -g` of a tarball or of a git URL work. */
import { existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, symlinkSync, unlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';

const root = dirname(import.meta.dirname);
const { env } = process;

/**
 * To prepare a git dependency, npm runs `npm install` in a temporary clone. That inherits --global, and so replaces the
 * directory that is being installed with a link to the clone, which is deleted afterwards.
 */
function undoGlobalLink() {
  const installed = join(env.npm_config_global_prefix ?? '', 'lib', 'node_modules', 'metronome');
  const isLink = lstatSync(installed, { throwIfNoEntry: false })?.isSymbolicLink();
  if (!isLink || realpathSync(installed) !== realpathSync(root)) return;
  unlinkSync(installed);
  mkdirSync(installed);
}

/** Builds for `npm pack` and in npm's clone of a git URL, but not when a developer installs the dependencies. */
async function prepare() {
  const isClone = /^git-clone/.test(root.split('/').at(-1));
  const isNested = env._PACOTE_NO_PREPARE_ !== undefined || env.METRONOME_PREPARING !== undefined;
  if (isNested || env.npm_config_ignore_scripts === 'true') return;
  if (!(isClone || env.npm_command === 'pack' || env.npm_config_global === 'true')) return;
  if (isClone) undoGlobalLink();
  for (const option of ['global', 'location', 'prefix', 'dry_run']) delete env[`npm_config_${option}`];
  env.METRONOME_PREPARING = '1';
  const { buildRelease } = await import('./compile.mjs');
  await buildRelease();
  const { requireCurrentNotices } = await import('./package/bun-notices.mjs');
  requireCurrentNotices();
}

/** npm packs no links, but agents and labs call the commands by name. */
function postinstall() {
  const [bin, description] = ['bin', 'build.json'].map((name) => join(root, 'dist', name));
  if (existsSync(bin) || !existsSync(description)) return;
  mkdirSync(bin);
  for (const name of JSON.parse(readFileSync(description, 'utf8')).commands)
    symlinkSync('../metronome', join(bin, name));
}

await { prepare, postinstall }[env.npm_lifecycle_event]();

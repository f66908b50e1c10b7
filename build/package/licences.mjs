// @ts-check
/** The licences of the runtime and the npm packages that the executable and its web page contain. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { at } from '../bootstrap.mjs';

/** Needed only to build, but their code ships. */
const BUNDLED_DEV_PACKAGES = ['@dagrejs/dagre', '@dagrejs/graphlib', 'koffi', 'preact'];
const LICENCE_FILE = /^(?:licen[cs]e|copying|notice|copyrightnotice)/i;

/** For packages that name a standard licence but do not include its text: the credit that their projects state. */
const CREDITS = new Map([
  ['bun', 'Source: https://github.com/oven-sh/bun'],
  ['saxes', 'Copyright (c) Contributors\nCopyright (c) Isaac Z. Schlueter and Contributors'],
  ['strict-event-emitter-types', 'Author: Brian Terlson'],
]);
/** Bun's statement of the libraries that it links, and of how to relink those under the LGPL. */
const BUN_NOTICE = at('node_modules', 'bun-types', 'docs', 'project', 'license.mdx');

/** @param {string} name @param {string} licence an SPDX identifier */
function standardText(name, licence) {
  if (!CREDITS.has(name))
    throw new Error(`${name} has no licence text: add it to CREDITS in build/package/licences.mjs`);
  const terms = readFileSync(at('build', 'package', 'files', `licence-${licence}`), 'utf8').trim();
  return `The package has no licence file. These are the standard terms of its licence.\n\n${CREDITS.get(name)}\n\n${terms}`;
}

/** @param {string} directory */
function noticeOf(directory) {
  const read = (/** @type {string} */ file) => readFileSync(at(directory, file), 'utf8').trim();
  const { name, version, license } = JSON.parse(read('package.json'));
  const files = readdirSync(at(directory)).sort();
  const texts = files.filter((file) => LICENCE_FILE.test(file)).map(read);
  if (texts.length === 0 && !license) throw new Error(`${name} ${version} states no licence`);
  const inReadme = files.includes('README.md') && /^#+ licen[cs]e\s+([\s\S]*)/im.exec(read('README.md'))?.[1];
  const text = texts.join('\n\n') || inReadme || standardText(name, license);
  return `${'='.repeat(79)}\n${name} ${version} (${license ?? 'see below'})\n\n${text}\n`;
}

export function thirdPartyLicences() {
  /** @type {{ packages: Record<string, { dev?: boolean }> }} */
  const { packages } = JSON.parse(readFileSync(at('package-lock.json'), 'utf8'));
  const runtime = Object.keys(packages).filter((path) => path !== '' && !packages[path]?.dev && existsSync(at(path)));
  const bundled = [...runtime, ...BUNDLED_DEV_PACKAGES.map((name) => `node_modules/${name}`)].sort();
  const linkedByBun = readFileSync(BUN_NOTICE, 'utf8').replace(/^---\n.*?\n---\n+/s, '');
  return [noticeOf('node_modules/bun'), linkedByBun, ...bundled.map(noticeOf)].join('\n');
}

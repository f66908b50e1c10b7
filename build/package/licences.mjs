// @ts-check
/** The licences of the npm packages that the executable and its web page contain. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { at } from '../bootstrap.mjs';

/** Needed only to build, but their code ships. */
const BUNDLED_DEV_PACKAGES = ['@dagrejs/dagre', '@dagrejs/graphlib', 'koffi', 'preact'];
const LICENCE_FILE = /^(?:licen[cs]e|copying|notice|copyrightnotice)/i;

/** @param {string} directory */
function noticeOf(directory) {
  const read = (/** @type {string} */ file) => readFileSync(at(directory, file), 'utf8').trim();
  const { name, version, license, author } = JSON.parse(read('package.json'));
  const files = readdirSync(at(directory)).sort();
  const texts = files.filter((file) => LICENCE_FILE.test(file)).map(read);
  if (texts.length === 0 && !license) throw new Error(`${name} ${version} states no licence`);
  const inReadme = files.includes('README.md') && /^#+ licen[cs]e\s+([\s\S]*)/im.exec(read('README.md'))?.[1];
  const text = texts.join('\n\n') || inReadme || `The package has no licence file. Author: ${author?.name ?? author}`;
  return `${'='.repeat(79)}\n${name} ${version} (${license ?? 'see below'})\n\n${text}\n`;
}

export function thirdPartyLicences() {
  /** @type {{ packages: Record<string, { dev?: boolean }> }} */
  const { packages } = JSON.parse(readFileSync(at('package-lock.json'), 'utf8'));
  const runtime = Object.keys(packages).filter((path) => path !== '' && !packages[path]?.dev && existsSync(at(path)));
  return [...runtime, ...BUNDLED_DEV_PACKAGES.map((name) => `node_modules/${name}`)].sort().map(noticeOf).join('\n');
}

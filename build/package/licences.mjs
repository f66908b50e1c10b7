// @ts-check
/** The licences and the list of the runtime and the npm packages that the executable and its web page contain. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { at } from '../bootstrap.mjs';
import { bunStatement, readNotice } from './bun-notices.mjs';

/** The licence of the executable as a whole: files/copyright-executable gives the reason. */
export const EXECUTABLE_LICENCE = 'GPL-3.0-or-later';
/** The licences of npm packages that are known to be compatible with the executable's licence. */
const COMPATIBLE = ['0BSD', 'Apache-2.0', 'BlueOak-1.0.0', 'BSD-2-Clause', 'BSD-3-Clause', 'ISC', 'MIT'];
/** The licences that notices refer to by name. */
const SHARED_TERMS = ['MIT', 'ISC', 'Apache-2.0', 'LGPL-2', 'LGPL-2.1', 'MPL-2.0'];
/** Notices of code inside koffi's native module, and of the TypeScript declarations inside Bun. */
const NESTED_NOTICES = [
  'koffi/vendor/node-addon-api/LICENSE.md',
  'koffi/vendor/node-api-headers/LICENSE',
  'typescript/NOTICE.txt',
];

/** The packages that the product imports. The build bundles them, so all are development dependencies. */
const BUNDLED_PACKAGES = [
  '@codemirror/autocomplete',
  '@codemirror/commands',
  '@codemirror/lint',
  '@codemirror/search',
  '@codemirror/state',
  '@codemirror/view',
  '@dagrejs/dagre',
  '@peculiar/x509',
  '@xmldom/xmldom',
  'cli-table3',
  'diff',
  'dotenv',
  'get-east-asian-width',
  'koffi',
  'ldapts',
  'libxml2-wasm',
  'lucide-preact',
  'mysql2',
  'pg',
  'preact',
  'readline-sync',
  'reflect-metadata',
  'saxes',
  'tar',
  'vscode-languageserver',
  'wrap-ansi',
  'xpath',
  'yaml',
];
const LICENCE_FILE = /^(?:licen[cs]e|copying|notice|copyrightnotice|thirdpartynotices)/i;

/** For packages that name a standard licence but do not include its text: the credit that their projects state. */
const CREDITS = new Map([
  ['bun', 'Source: https://github.com/oven-sh/bun'],
  ['saxes', 'Copyright (c) Contributors\nCopyright (c) Isaac Z. Schlueter and Contributors'],
  ['strict-event-emitter-types', 'Author: Brian Terlson'],
]);

/**
 * @param {string} title
 * @param {string} text
 */
const section = (title, text) => `${'='.repeat(79)}\n${title}\n\n${text.trimEnd()}\n`;

/** @param {string[]} path */
const readText = (...path) => readFileSync(at(...path), 'utf8');

/**
 * @param {string} name
 * @param {string} licence an SPDX identifier
 */
function standardText(name, licence) {
  if (!CREDITS.has(name))
    throw new Error(`${name} has no licence text: add it to CREDITS in build/package/licences.mjs`);
  const terms = readNotice(licence).trim();
  return `The package has no licence file. These are the standard terms of its licence.\n\n${CREDITS.get(name)}\n\n${terms}`;
}

/** @param {string} directory */
function noticeOf(directory) {
  const read = (/** @type {string} */ file) => readFileSync(at(directory, file), 'utf8').trim();
  const { name, version, license } = JSON.parse(read('package.json'));
  const files = readdirSync(at(directory)).sort();
  const texts = files.filter((file) => LICENCE_FILE.test(file)).map(read);
  if (!COMPATIBLE.includes(license))
    throw new Error(`${name} ${version}: licence '${license}' is not in COMPATIBLE in build/package/licences.mjs`);
  const inReadme = files.includes('README.md') && /^#+ licen[cs]e\s+([\s\S]*)/im.exec(read('README.md'))?.[1];
  const text = texts.join('\n\n') || inReadme || standardText(name, license);
  return section(`${name} ${version} (${license})`, text);
}

/**
 * The directory in which Node.js finds a package.
 * @param {string} name
 * @param {string} importer
 * @returns {string}
 */
function directoryOf(name, importer) {
  const directory = join(importer, 'node_modules', name);
  return importer === '.' || existsSync(at(directory)) ? directory : directoryOf(name, dirname(importer));
}

/** The directories of the bundled packages and of their dependencies. */
function bundledDirectories() {
  const bundled = new Set(BUNDLED_PACKAGES.map((name) => directoryOf(name, '.')));
  for (const directory of bundled) {
    const { dependencies, optionalDependencies } = JSON.parse(readText(directory, 'package.json'));
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
      const found = directoryOf(name, directory);
      // The builds of koffi's addon have koffi's licence.
      if (existsSync(at(found)) && !name.startsWith('@koromix/')) bundled.add(found);
    }
  }
  return [...bundled].sort();
}

export const npmLicences = () => bundledDirectories().map(noticeOf);

/**
 * @param {string} type
 * @param {{ name: string, version: string, license: string }} manifest
 */
function componentOf(type, { name, version, license }) {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
  return { type, 'bom-ref': purl, name, version, licenses: [{ license: { id: license } }], purl };
}

/** A software bill of materials in CycloneDX's format. It has no time or serial number, so that builds repeat. */
export function billOfMaterials() {
  const manifestOf = (/** @type {string} */ directory) => JSON.parse(readText(directory, 'package.json'));
  const { name, version } = manifestOf('.');
  const product = { type: 'application', name, version, licenses: [{ license: { id: EXECUTABLE_LICENCE } }] };
  const components = [
    componentOf('platform', manifestOf('node_modules/bun')),
    ...bundledDirectories().map((directory) => componentOf('library', manifestOf(directory))),
  ];
  return {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component: product },
    // npm can install one version in several directories.
    components: [...new Map(components.map((component) => [component.purl, component])).values()],
  };
}

function thirdPartyLicences() {
  const relinking = /^## JavaScriptCore\n.*?(?=^## )/ms.exec(bunStatement())?.[0];
  if (!relinking) throw new Error("bun-types no longer describes how to relink Bun's JavaScriptCore");
  return [
    noticeOf('node_modules/bun'),
    relinking,
    readNotice('embedded'),
    ...npmLicences(),
    ...NESTED_NOTICES.map((path) => section(path, readText('node_modules', path))),
    ...SHARED_TERMS.map((name) => section(name, readNotice(name))),
  ].join('\n');
}

/**
 * The files that accompany every copy of the executable.
 * @param {string} directory
 */
export const licenceEntries = (directory) =>
  Object.entries({
    copyright: ['copyright', 'copyright-executable']
      .map((name) => readText('build', 'package', 'files', name))
      .join('\n'),
    'GPL-2': readText('LICENSE'),
    'GPL-3': readNotice('GPL-3'),
    'sbom.cdx.json': `${JSON.stringify(billOfMaterials(), undefined, 2)}\n`,
    'third-party-licences': thirdPartyLicences(),
  }).map(([name, content]) => ({ path: join(directory, name), content }));

/** @param {string} directory */
export function writeLicences(directory) {
  mkdirSync(directory, { recursive: true });
  for (const { path, content } of licenceEntries(directory)) writeFileSync(path, content);
}

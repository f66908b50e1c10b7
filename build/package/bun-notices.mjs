// @ts-check
/** Bun's npm packages carry no licence texts, so notices/embedded keeps them. This checks that file against Bun. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { at, findBun } from '../bootstrap.mjs';

/** @param {string} name */
export const readNotice = (name) => readFileSync(at('build', 'package', 'notices', name), 'utf8');

/** Bun's statement of the libraries that it links, and of how to relink those under the LGPL. */
export const bunStatement = () =>
  readFileSync(at('node_modules', 'bun-types', 'docs', 'project', 'license.mdx'), 'utf8');

/** Keys of `process.versions` that name Bun itself, a toolchain or an interface. */
const NOT_LIBRARIES = ['bun', 'modules', 'napi', 'openssl', 'unicode', 'zig'];
/** @type {Record<string, string>} */
const COMPONENT_NAMES = { ares: 'c-ares', icu: 'libicu', lolhtml: 'lol-html', node: 'Node.js', uv: 'libuv' };

/**
 * @param {Record<string, string>} versions Bun's `process.versions`
 * @returns {string[]}
 */
export function noticeProblems(versions, statement = bunStatement()) {
  const notices = readNotice('embedded');
  const covered = [...notices.matchAll(/^={79}\n(.*)/gm)].flatMap(([, names = '']) => names.toLowerCase().split(', '));
  const listed = [...statement.matchAll(/^\|[^[|]*\[`?([^`'\]]+)/gm)].map(([, name = '']) => name);
  const reported = Object.keys(versions)
    .filter((key) => !NOT_LIBRARIES.includes(key))
    .map((key) => COMPONENT_NAMES[key] ?? key);
  const version = /^Components of Bun (\S+),/.exec(notices)?.[1];
  return [
    ...(version === versions['bun'] ? [] : [`it describes Bun ${version}, not ${versions['bun']}`]),
    ...(listed.length > 0 ? [] : ['bun-types lists no libraries to compare with']),
    ...[...new Set([...listed, ...reported])]
      .filter((name) => !covered.includes(name.toLowerCase()))
      .map((name) => `it has no notice for ${name}`),
  ];
}

/** @throws if the Bun that compiles the executable does not match the notices */
export function requireCurrentNotices() {
  const bun = findBun();
  if (!bun) return;
  const versions = execFileSync(bun, ['--print', 'JSON.stringify(process.versions)'], { encoding: 'utf8' });
  const problems = noticeProblems(JSON.parse(versions));
  if (problems.length > 0)
    throw new Error(`update build/package/notices/embedded from Bun's LICENSE.md: ${problems.join('; ')}`);
}

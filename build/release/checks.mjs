// @ts-check

/**
 * @typedef {object} Checkout
 * @property {string} version of package.json
 * @property {Record<string, string | undefined>} copies the version in other files, by file
 * @property {string} lastRelease
 * @property {string} changelog
 * @property {boolean} isClean
 * @property {boolean} isTaggedElsewhere the version's tag names another commit
 */

/**
 * The changelog's first section, which describes this version.
 * @param {string} changelog
 */
export function latestSection(changelog) {
  const [heading = '', ...lines] = (changelog.split(/^## /m)[1] ?? '').split(/\r?\n/);
  return { name: heading.split(' ')[0], notes: lines.join('\n').trim() };
}

/**
 * @param {Checkout} checkout
 * @returns {string[]} the reasons not to release it
 */
export function releaseProblems({ version, copies, lastRelease, changelog, isClean, isTaggedElsewhere }) {
  const problems = [];
  if (!/^\d+\.\d+\.\d+(?:-dev)?$/.test(version)) {
    problems.push(`package.json: invalid version '${version}': expected X.Y.Z or X.Y.Z-dev`);
  }
  for (const [file, found] of Object.entries(copies)) {
    if (found !== version) problems.push(`${file}: the version is ${found}, but package.json has ${version}`);
  }
  const { name, notes } = latestSection(changelog);
  const expected = version.endsWith('-dev') ? 'Unreleased' : version;
  if (name !== expected) problems.push(`CHANGELOG.md: the first section is '${name}': expected '${expected}'`);
  else if (!/^- /m.test(notes)) problems.push(`CHANGELOG.md: the section '${name}' lists no change`);
  const number = version.replace(/-dev$/, '');
  if (lastRelease.localeCompare(number, 'en', { numeric: true }) >= 0)
    problems.push(`package.json: ${lastRelease} is already released: choose a later version than that`);
  if (!isClean) problems.push('the checkout has uncommitted files: commit or remove them');
  if (isTaggedElsewhere) problems.push(`the tag v${version} names another commit`);
  return problems;
}

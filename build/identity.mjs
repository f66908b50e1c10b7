/** Names a build of the working tree (`Build` in lib/os/build.ts). */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { at, root } from './bootstrap.mjs';

const git = (...args) => spawnSync('git', args, { cwd: root, encoding: 'utf8' }).stdout?.trim() ?? '';

/** A clean checkout is named by its commit and that commit's time, anything else by the current time. */
export function identifyBuild() {
  const { version } = JSON.parse(readFileSync(at('package.json'), 'utf8'));
  const [commit, seconds] = git('log', '-1', '--abbrev=7', '--format=%h %ct').split(' ');
  const isClean = commit !== '' && git('status', '--porcelain', '--untracked-files=no') === '';
  const time = (isClean ? new Date(seconds * 1000) : new Date()).toISOString();
  const parts = [time.replace(/\D/g, '').slice(0, 14), commit && `g${commit}`, !isClean && 'modified'];
  // dpkg and rpm sort a pre-release before its release only if a tilde introduces it
  const packageVersion = version.replace('-', '~');
  return { id: `${packageVersion}+${parts.filter(Boolean).join('.')}`, commit: commit || 'unknown', time };
}

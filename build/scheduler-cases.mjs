/**
 * npm run scheduler-cases [-- REPOSITORY COMMIT]: fetches Pacemaker's scheduler cases into .conformance/, where the
 * tests find them.
 */
import { at, run } from './bootstrap.mjs';

const UPSTREAM = 'https://github.com/ClusterLabs/pacemaker';
/** The expected results change with Pacemaker's scheduler, and ours follows this commit. */
const PINNED_COMMIT = '0a519a6e6b1663bb655b3f81afffff70529c50c4';

const [repository = UPSTREAM, commit = PINNED_COMMIT] = process.argv.slice(2);
const directory = at('.conformance');
const git = (...args) => run('git', ['-C', directory, ...args]);

run('git', ['init', '--quiet', directory]);
git('sparse-checkout', 'set', '--no-cone', '/cts/scheduler/');
git('fetch', '--depth=1', repository, commit);
git('checkout', '--quiet', '--detach', 'FETCH_HEAD');

import { CHECKOUT } from '../../../harness/examples.js';
import type { LevelRows } from './row.js';

export const ROOT_ROWS: LevelRows = {
  level: '',
  rows: {
    status: [{ run: 'status', prints: /vip\t\(ocf:heartbeat:Thing\):\t Started alpha/ }],
    verify: [{ run: 'verify scores', fails: true, prints: /Current cluster status:/ }],
    audit: [{ run: 'audit', fails: true, prints: /./ }],
    describe: [{ run: 'describe vip', prints: /^State: +running on alpha$/m }],
    get: [{ run: 'get resources vip', prints: /^vip\tStarted\talpha\t/ }],
    expect: [
      { run: 'expect vip started on alpha', prints: '' },
      { run: 'expect vip stopped', fails: true, prints: /expectation not met/ },
    ],
    check: [
      { run: 'check DIR/none', fails: true, prints: /DIR\/none: No such file/ },
      { run: 'check DIR/cib.xml', fails: true, prints: /cib.xml:13:1: error: a: required parameter "ip" not defined/ },
      { run: ['configure save type:node DIR/a.crm', 'check DIR'], prints: '' },
    ],
    lsp: [{ run: 'lsp --snapshot DIR/none', fails: true, prints: /^ERROR: lsp: / }],
    test: [{ run: 'test DIR/none', fails: true, prints: /DIR\/none: No such file/ }],
    // With a snapshot as its source, it runs no agent of this machine.
    fmt: [
      { run: 'fmt DIR/cib.xml', fails: true, prints: /cib.xml:1:1: syntax/ },
      { run: ['configure save DIR/a.crm', 'fmt --check DIR'], prints: '' },
    ],
    snapshot: [
      {
        run: 'snapshot -',
        bench: { env: { CIB_file: `${CHECKOUT}/test/golden/snapshot-1.xml` } },
        prints: /<agent name="ocf:metronome:Dummy"/,
      },
    ],
    report: [
      {
        run: 'report DIR/x',
        fails: true,
        prints: /could not collect data from any node\n$/,
      },
    ],
    schema: [
      { run: 'schema', prints: /^configure show {2}.* object$/m },
      { run: 'schema node show', prints: /^node show: .*\n\nresult: list of object\n {2}name: text/ },
      { run: 'schema node nonsense', fails: true, prints: "ERROR: schema: unknown command 'node nonsense'\n" },
    ],
    help: [
      { run: 'help configure primitive', prints: /Usage:/ },
      { run: 'help nonsense', fails: true, prints: "ERROR: help: no help for 'nonsense'\n" },
    ],
    watch: [{ run: 'watch status', fails: true, prints: 'ERROR: watch: this command needs a terminal\n' }],
    web: [{ run: 'web', fails: true, prints: 'ERROR: web: this command needs a running cluster\n' }],
    cd: [
      { run: 'cd configure', prints: '' },
      { run: 'cd nowhere', fails: true, prints: 'ERROR: cd: No such command\n' },
    ],
    ls: [{ run: 'ls', prints: /^audit {2}.*\ncd {2}/ }],
    quit: [{ run: 'quit', prints: '' }],
    up: [{ run: 'configure up', prints: '' }],
  },
};

/** Common mistakes, each with its code, a scenario that shows its consequence, and a correction. */
import { DATABASE, service } from './cluster.js';

export const MISTAKES: [code: string, statements: string, scenario: string, correction?: string][] = [
  [
    'primary-unmonitored',
    `${service('db')}\nclone dbs db meta promotable=true`,
    'fail monitor of db:Promoted\nexpect db promoted',
  ],
  [
    'replica-unmonitored',
    `${service('db')} role=Promoted\nclone dbs db meta promotable=true`,
    'ban db:Promoted from node3\nfail monitor of db on node3\nexpect db started on node3',
  ],
  [
    'clone-follows-single',
    `${service('a')}\n${service('b')}\nclone as a\ncolocation c inf: as b`,
    'expect a started on node1\nexpect a started on node2',
    `configure filter "sed 's/as b/b as/'" c`,
  ],
  [
    'colocation-without-effect',
    `${DATABASE}\n${service('ip')}\ncolocation c inf: ip:Promoted dbs:Promoted\nlocation l ip 50: node3`,
    'ban db:Promoted from node3\nexpect ip started with db:Promoted',
    `configure filter "sed s/ip:Promoted/ip/" c`,
  ],
  [
    'address-not-colocated',
    `${DATABASE}\nprimitive ip ocf:test:IPaddr2\norder o Mandatory: dbs:promote ip:start\ncolocation c inf: ip dbs\nlocation l ip 50: node3`,
    'ban db:Promoted from node3\nexpect ip started with db:Promoted',
  ],
  [
    'promotion-not-awaited',
    `${DATABASE}\n${service('fs')}\ncolocation c inf: fs dbs:Promoted\norder o Mandatory: dbs:start fs:start`,
    'fail node of fs\nexpect start of fs after promote of dbs',
    `configure filter "sed s/dbs:start/dbs:promote/" o`,
  ],
  [
    'clones-not-interleaved',
    `${service('a')}\n${service('b')}\nclone as a\nclone bs b\norder o Mandatory: as bs`,
    'fail monitor of a on node1\nexpect b not restarted on node2',
  ],
  [
    'ping-unused',
    `primitive p ocf:pacemaker:ping params host_list=gate\nclone ps p\n${service('a')}`,
    'attribute node of a pingd=0\nexpect a started not on that node',
    'configure location guard a rule -inf: not_defined pingd or pingd lt 1',
  ],
];

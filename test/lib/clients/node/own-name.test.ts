import t from 'tap';
import { ownNameIn } from '../../../../lib/clients/node/own-name.js';
import { parseDocument } from '../../../../lib/corosync/document.js';

/** Each node is a name, and may have an address after a space. */
function ownNameOf(host: string, ...nodes: readonly string[]): string | undefined {
  const sections = nodes.map((node) => {
    const [name, address = name] = node.split(' ');
    return `node {\nname: ${name}\nring0_addr: ${address}\n}\n`;
  });
  return ownNameIn(parseDocument(`nodelist {\n${sections.join('')}}\n`), host);
}

t.equal(ownNameOf('db', 'db.example.com', 'db'), 'db', 'by the host name');
t.equal(ownNameOf('db.example.com', 'peer', 'db'), 'db', 'without its domain');
t.equal(ownNameOf('db', 'db.example.com', 'east 127.0.0.1'), 'east', 'by an address');
t.equal(ownNameOf('db', 'peer.example.com', 'db.example.com'), 'db.example.com', 'with a domain');
t.equal(ownNameOf('db', 'db.east.example.com', 'db.west.example.com'), undefined, 'not if that is ambiguous');
t.equal(ownNameOf('db.east.example.com', 'db.west.example.com'), undefined, 'not in another domain');

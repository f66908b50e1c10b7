import { hostname } from 'node:os';
import t from 'tap';
import { ownNameIn } from '../../../../lib/clients/node/own-name.js';
import { parseDocument } from '../../../../lib/corosync/document.js';

const SHORT = hostname().split('.')[0] as string;

/** Each node is a name, and may have an address after a space. */
function ownNameAmong(...nodes: readonly string[]): string | undefined {
  const sections = nodes.map((node) => {
    const [name, address = name] = node.split(' ');
    return `node {\nname: ${name}\nring0_addr: ${address}\n}\n`;
  });
  return ownNameIn(parseDocument(`nodelist {\n${sections.join('')}}\n`));
}

t.equal(ownNameAmong(`${SHORT}.example.com`, SHORT), SHORT, 'by the host name');
t.equal(ownNameAmong(`${SHORT}.example.com`, 'db 127.0.0.1'), 'db', 'by an address');
t.equal(ownNameAmong('peer.example.com', `${SHORT}.example.com`), `${SHORT}.example.com`, 'with a domain');
t.equal(ownNameAmong(`${SHORT}.east.example.com`, `${SHORT}.west.example.com`), undefined, 'not if that is ambiguous');

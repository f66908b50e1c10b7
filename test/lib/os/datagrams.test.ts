import t from 'tap';
import { openDatagrams } from '../../../lib/os/net/datagrams.js';

const ADDRESS = '127.0.0.1';
const FIRST = 25_701;
const SECOND = 25_702;
const NOBODY = 25_703;

t.test('datagrams arrive after others were sent to a closed port', async (t) => {
  const heard: string[] = [];
  const wanted = ['0', '1', '2', '3', '4'];
  await new Promise<void>((resolve, reject) => {
    const run = async () => {
      const receiver = await openDatagrams({ address: ADDRESS, port: SECOND }, (_, data) => {
        heard.push(data.toString());
        if (heard.length === wanted.length) resolve();
      });
      const sender = await openDatagrams({ address: ADDRESS, port: FIRST }, () => {});
      t.teardown(() => {
        for (const one of [receiver, sender]) one.close();
      });
      for (const text of wanted) {
        sender.send({ address: ADDRESS, port: NOBODY }, Buffer.from('lost'));
        // The system tells of a lost one when the next is sent.
        await new Promise((next) => setImmediate(next));
        sender.send({ address: ADDRESS, port: SECOND }, Buffer.from(text));
      }
    };
    run().catch(reject);
  });
  t.same(heard.sort(), wanted);
});

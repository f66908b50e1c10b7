import t from 'tap';
import { FencedBoots } from '../../../../daemon/controller/interlock/fenced-boots.js';

const BOOT = { node: '1', boot: 'x' };

t.test('only the boot that was fenced with resources keeps them', async (t) => {
  const boots = new FencedBoots();
  boots.noteReleased(BOOT, ['a']);
  t.same(boots.resourcesOn(BOOT), [], 'a clean shutdown is no fencing');
  boots.noteFenced(BOOT);
  boots.noteReleased(BOOT, []);
  t.same(boots.resourcesOn(BOOT), ['a'], 'every controller declares the node down');
  t.same(boots.resourcesOn({ node: '1', boot: 'y' }), [], 'it has rebooted');
  boots.clear('1');
  t.same(boots.resourcesOn(BOOT), []);
});

t.test('a manual confirmation names no boot, and ends the record', async (t) => {
  const boots = new FencedBoots();
  boots.noteFenced(BOOT);
  boots.noteReleased(BOOT, ['a']);
  boots.noteFenced({ node: '1' });
  t.same(boots.resourcesOn(BOOT), []);
});

/** In the long suite, this test also has three nodes, and two without a quorum device. */
import '../integration/lib/hosts/rolling.test.js';

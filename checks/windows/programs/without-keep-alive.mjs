// Wine 8 lacks an option of TCP's keep-alive, so every `fetch` would fail.
import { Socket } from 'node:net';

Socket.prototype.setKeepAlive = function () {
  return this;
};

/** The demo of the key-value store. It is JavaScript, so that the installed package can run it. */
import '../key-value/demo.mjs';

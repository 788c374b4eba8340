/* For sdl/real.h. The web page parses no options with argp. */
struct argp;

/* Tests two peculiarities of a USB printer, on file descriptors that behave like its driver: only
 * POLLOUT shows that data has arrived, and a read can fail although the printer is still
 * connected. */
#include "support/check.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "lib/printer/printer_port.h"

static struct printer_port port_on(int fd, bool is_device)
{
    return (struct printer_port){
        .uri.target = is_device ? PRINTER_AT_DEVICE : PRINTER_AT_TCP, .fd = fd, .size_before = -1};
}

/* A pipe stands in for the USB driver: it does not support TIOCOUTQ, and when full it reports
 * POLLOUT only after its other end has read. */
static void test_last_block_arrives_at_pollout(void)
{
    constexpr int BLOCKS_MOST = 1024;
    static char block[4096];
    int ends[2], blocks = 0;
    size_t taken = 0;
    CHECK(pipe(ends) == 0 && fcntl(ends[1], F_SETFL, O_NONBLOCK) == 0);
    struct printer_port port = port_on(ends[1], true);
    while (blocks < BLOCKS_MOST &&
           printer_port_write(&port, block, sizeof block, false, &taken) == OK && taken > 0) {
        blocks++;
    }
    CHECK(blocks > 0 && !printer_port_has_arrived(&port));
    for (int i = 0; i < blocks; i++) {
        CHECK(read(ends[0], block, sizeof block) > 0);
    }
    CHECK(printer_port_has_arrived(&port));
    close(ends[0]);
    CHECK(!printer_port_has_arrived(&port)); /* The printer has been unplugged. */
    close(ends[1]);
}

/* A failed read must not count as a lost printer. /proc/self/mem stands in for the device: reading
 * it at address 0 fails with EIO, and the descriptor does not hang up. */
static void test_failed_read_is_no_loss(void)
{
    char byte;
    size_t got = 1;
    int fd = open("/proc/self/mem", O_RDONLY | O_CLOEXEC);
    CHECK(fd >= 0 && read(fd, &byte, 1) < 0 && errno == EIO);
    struct printer_port port = port_on(fd, true);
    CHECK_INT(printer_port_read(&port, &byte, 1, &got), OK);
    CHECK(got == 0 && port.ear == PRINTER_LISTENS);
    port = port_on(fd, false);
    CHECK_INT(printer_port_read(&port, &byte, 1, &got), ERR_IO);
    close(fd);
}

int main(void)
{
    test_last_block_arrives_at_pollout();
    test_failed_read_is_no_loss();
    return check_done();
}

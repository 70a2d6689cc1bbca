// Prints the Kafka version that franz-go guesses for the broker at the given address.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	client, err := kadm.NewOptClient(kgo.SeedBrokers(strings.Split(os.Args[1], ",")...))
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	brokers, err := client.ApiVersions(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	broker := brokers.Sorted()[0]
	if broker.Err != nil {
		log.Fatal(broker.Err)
	}
	fmt.Println(broker.VersionGuess())
}
